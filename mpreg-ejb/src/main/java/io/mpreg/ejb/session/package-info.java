/**
 * The beans that open sessions, issue tickets and hold the TCP transport. The web module injects
 * them. Start at {@link io.mpreg.ejb.session.SessionAcceptor}.
 */
@NullMarked
package io.mpreg.ejb.session;

import org.jspecify.annotations.NullMarked;
