package io.mpreg.engine.monitor;

/** The content of a ring slot. */
sealed interface RingEntry permits Event, EventChunk {}
