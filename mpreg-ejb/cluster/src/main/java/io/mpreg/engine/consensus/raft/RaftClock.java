package io.mpreg.engine.consensus.raft;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The monotonic time of a replica, in the form that MicroRaft takes. */
final class RaftClock extends java.time.Clock {
    private final LongSupplier nanos;
    private final long origin;

    /** Creates a clock that shows {@code start} milliseconds now. */
    RaftClock(LongSupplier nanos, long start) {
        this.nanos = nanos;
        this.origin = nanos.getAsLong() - TimeUnit.MILLISECONDS.toNanos(start);
    }

    @Override
    public long millis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - origin);
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public java.time.Clock withZone(ZoneId zone) {
        return this;
    }
}
