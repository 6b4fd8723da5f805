/**
 * JNDI for clients outside a server. Start at {@link io.mpreg.jms.jndi.MpregInitialContextFactory}.
 */
@NullMarked
package io.mpreg.jms.jndi;

import org.jspecify.annotations.NullMarked;
