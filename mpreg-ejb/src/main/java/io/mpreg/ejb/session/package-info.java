/**
 * The beans that open sessions and issue tickets. The web module injects them. Start at {@link
 * io.mpreg.ejb.session.SessionPort}.
 */
@NullMarked
package io.mpreg.ejb.session;

import org.jspecify.annotations.NullMarked;
