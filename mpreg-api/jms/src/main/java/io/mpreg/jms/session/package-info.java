/**
 * Sessions with their producers, consumers and browsers. Connections create them. Start at {@link
 * io.mpreg.jms.session.MpregSession}.
 */
@NullMarked
package io.mpreg.jms.session;

import org.jspecify.annotations.NullMarked;
