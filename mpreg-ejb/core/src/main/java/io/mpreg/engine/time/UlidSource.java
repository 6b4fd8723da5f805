package io.mpreg.engine.time;

import static java.util.Objects.requireNonNull;

import io.mpreg.api.Ulid;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;

/**
 * Generates ascending ULIDs. Within a millisecond, or when the clock goes back, it increments the
 * last id.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class UlidSource {

    private static final long RANDOM_HIGH = 0xFFFFL;

    private final Clock clock;
    private final RandomGenerator random;
    private final AtomicReference<Ulid> last = new AtomicReference<>(new Ulid(0, 0));

    /**
     * Creates a source.
     *
     * @param random a thread-safe source of random bits
     */
    public UlidSource(Clock clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
    }

    /** Returns an id above all earlier ones. */
    public Ulid next() {
        return next(clock.millis());
    }

    /**
     * Returns an id above all earlier ones, for a caller that has just read the clock.
     *
     * @param millis the time in epoch milliseconds
     */
    public Ulid next(long millis) {
        return take(millis, 1);
    }

    /**
     * Makes all further ids sort after those from before a restart, whatever the clock shows.
     *
     * @param millis the time of the last old id, in epoch milliseconds
     */
    public void startAfter(long millis) {
        last.accumulateAndGet(
                fresh(millis + 1), (now, least) -> now.millis() > millis ? now : least);
    }

    /**
     * Returns a clock that is never behind the newest id. Use it for the times that {@link
     * #startAfter} gets after a restart.
     */
    public Clock clock() {
        return new Clock() {
            @Override
            public long nanos() {
                return clock.nanos();
            }

            @Override
            public long millis() {
                return Math.max(clock.millis(), requireNonNull(last.get()).millis());
            }
        };
    }

    /** Reserves consecutive ids and returns the first. */
    Ulid take(long millis, int count) {
        while (true) {
            Ulid before = requireNonNull(last.get());
            Ulid first = millis > before.millis() ? fresh(millis) : after(before, 1);
            if (last.compareAndSet(before, after(first, count - 1))) {
                return first;
            }
        }
    }

    private Ulid fresh(long millis) {
        // The top random bit stays clear to leave room for incrementing.
        return new Ulid(millis << 16 | (random.nextLong() & RANDOM_HIGH >>> 1), random.nextLong());
    }

    private static Ulid after(Ulid before, int count) {
        if (count == 0) {
            return before;
        }
        long low = before.low() + count;
        boolean carries = Long.compareUnsigned(low, before.low()) < 0;
        return new Ulid(carries ? before.high() + 1 : before.high(), low);
    }
}
