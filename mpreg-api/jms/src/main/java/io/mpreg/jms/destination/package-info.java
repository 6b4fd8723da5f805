/**
 * Queues and topics as Jakarta Messaging sees them, and the mapping of their names to MPREG's.
 * Applications and servers create {@link io.mpreg.jms.destination.MpregQueue} and {@link
 * io.mpreg.jms.destination.MpregTopic}; the provider starts with {@link
 * io.mpreg.jms.destination.Destinations}.
 */
@NullMarked
package io.mpreg.jms.destination;

import org.jspecify.annotations.NullMarked;
