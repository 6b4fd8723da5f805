package io.mpreg.engine.monitor;

/** What a slot of the ring holds. */
sealed interface RingEntry permits Event, EventRun {}
