package io.mpreg.engine.monitor;

/**
 * An event read from the ring.
 *
 * @param sequence its number; on one node, sequence order is causal order
 * @param millis the recording time
 * @param stamp the hybrid time, which orders the events of different nodes
 * @param bytes the estimated size
 * @param event the event
 */
public record RecordedEvent(long sequence, long millis, long stamp, int bytes, Event event) {}
