package io.mpreg.engine.transport;

import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks requests sent to peers, and keeps a ring of recent outcomes. An unanswered request expires
 * and counts as a failure.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads, without a lock.
 *
 * @param <K> the request id
 */
public final class CorrelationTracker<K> {

    /** The outcome of a request. */
    public enum Outcome {
        /** The peer replied with a result. */
        ANSWERED,
        /** The peer replied with an error. */
        FAILED,
        /** The caller gave up before the reply. */
        CANCELLED,
        /** The connection was lost before the reply. */
        LOST,
        /** The reply did not arrive in time. */
        EXPIRED
    }

    /**
     * A finished request.
     *
     * @param <K> the request id
     */
    public record Ended<K>(K id, long latencyNanos, Outcome outcome) {}

    private record Open<K>(long started, Consumer<Ended<K>> listener) {}

    private final Clock clock;
    private final long expiryNanos;
    private final Map<K, Open<K>> open = new ConcurrentHashMap<>();
    private final AtomicReferenceArray<@Nullable Ended<K>> history;
    private final AtomicLong cursor = new AtomicLong();
    private final LongAdder[] counts = new LongAdder[Outcome.values().length];

    /**
     * Creates a tracker.
     *
     * @param remembered capacity of the history
     * @param expiry timeout of open requests
     */
    public CorrelationTracker(Clock clock, int remembered, Duration expiry) {
        this.clock = clock;
        this.expiryNanos = expiry.toNanos();
        this.history = new AtomicReferenceArray<>(remembered);
        for (int i = 0; i < counts.length; i++) {
            counts[i] = new LongAdder();
        }
    }

    /** Registers a request and the listener for its outcome. */
    public void started(K id, Consumer<Ended<K>> listener) {
        open.put(id, new Open<>(clock.nanos(), listener));
    }

    /** Records an outcome. Ignores requests that are not open. */
    public void ended(K id, Outcome outcome) {
        Open<K> known = open.remove(id);
        if (known != null) {
            note(id, known, outcome);
        }
    }

    /** Expires overdue requests. Must be called periodically. */
    public void sweep() {
        long now = clock.nanos();
        open.forEach(
                (id, known) -> {
                    if (now - known.started() >= expiryNanos && open.remove(id, known)) {
                        note(id, known, Outcome.EXPIRED);
                    }
                });
    }

    private void note(K id, Open<K> known, Outcome outcome) {
        Ended<K> ended = new Ended<>(id, clock.nanos() - known.started(), outcome);
        counts[outcome.ordinal()].increment();
        int place = (int) Math.floorMod(cursor.getAndIncrement(), (long) history.length());
        history.set(place, ended);
        known.listener().accept(ended);
    }

    /** Returns the number of open requests. */
    public int open() {
        return open.size();
    }

    /** Returns the number of requests with the given outcome. */
    public long count(Outcome outcome) {
        return counts[outcome.ordinal()].sum();
    }

    /** Returns the mean latency of the recent requests in milliseconds, or 0 if there are none. */
    public double meanLatencyMs() {
        return history().stream().mapToDouble(Ended::latencyNanos).average().orElse(0) / 1e6;
    }

    /** Returns the recent outcomes, oldest first. */
    List<Ended<K>> history() {
        List<Ended<K>> all = new ArrayList<>();
        long end = cursor.get();
        for (long i = Math.max(0, end - history.length()); i < end; i++) {
            Ended<K> ended = history.get((int) (i % history.length()));
            if (ended != null) {
                all.add(ended);
            }
        }
        return all;
    }
}
