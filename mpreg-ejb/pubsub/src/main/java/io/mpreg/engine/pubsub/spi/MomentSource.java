package io.mpreg.engine.pubsub.spi;

import io.mpreg.api.Ulid;
import io.mpreg.engine.time.UlidSource;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The moments of one run of a node.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class MomentSource {

    private final UlidSource ulids;
    private final AtomicLong run = new AtomicLong();
    private final AtomicLong last = new AtomicLong();

    public MomentSource(UlidSource ulids) {
        this.ulids = ulids;
    }

    /** Returns a moment after all earlier ones. */
    public Moment next() {
        if (run.get() == 0) {
            Ulid random = ulids.next();
            run.compareAndSet(0, (random.high() ^ random.low()) | Long.MIN_VALUE);
        }
        return new Moment(run.get(), last.incrementAndGet());
    }
}
