package io.mpreg.engine.monitor;

/**
 * An event read from the ring.
 *
 * @param sequence its number; on one node, sequence order is causal order
 * @param millis the recording time
 * @param bytes the estimated size
 * @param event the event
 */
record RecordedEvent(long sequence, long millis, int bytes, Event event) {}
