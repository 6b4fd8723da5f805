/**
 * The messages of Jakarta Messaging, and their conversion to and from MPREG's. Producers use {@link
 * io.mpreg.jms.message.OutgoingMessage}, consumers {@link io.mpreg.jms.message.IncomingMessages}.
 * Start with {@link io.mpreg.jms.message.MpregMessage}.
 */
@NullMarked
package io.mpreg.jms.message;

import org.jspecify.annotations.NullMarked;
