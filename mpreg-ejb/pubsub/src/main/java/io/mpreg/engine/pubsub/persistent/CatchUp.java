package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.Ulid;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.time.UlidSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds out when a consumer has had all that its queue holds now, by sending a marker behind it.
 * One marker is under way at a time, and those who ask meanwhile share the next one.
 *
 * <p><b>Threads.</b> Thread-safe. Futures complete, and markers are sent, without the lock.
 */
final class CatchUp {

    /** A marker can be lost with the queue's node, or give way in a full queue. */
    private static final Duration REPEAT = Duration.ofSeconds(5);

    private static final Duration POLL = Duration.ofMillis(250);

    /** The outcomes of an attempt to send a marker. */
    enum Attempt {
        SENT,
        /** The consumer cannot get all messages yet. */
        LATER,
        /** There is no queue. */
        NEEDLESS
    }

    private record Round(Ulid marker, CompletableFuture<Void> done) {}

    private final UlidSource ulids;
    private final Scheduler workers;
    private final Function<Ulid, Attempt> sender;

    // Guarded by this.
    private @Nullable Round present;
    private @Nullable CompletableFuture<Void> next;
    private Timers.@Nullable Timer timer;
    private boolean closed;

    CatchUp(UlidSource ulids, Scheduler workers, Function<Ulid, Attempt> sender) {
        this.ulids = ulids;
        this.workers = workers;
        this.sender = sender;
    }

    CompletableFuture<?> ask() {
        CompletableFuture<Void> done;
        synchronized (this) {
            done = next == null ? new CompletableFuture<>() : next;
            next = done;
        }
        begin();
        return done.copy();
    }

    private void begin() {
        Round round;
        synchronized (this) {
            if (closed || present != null || next == null) {
                return;
            }
            round = new Round(ulids.next(), next);
            present = round;
            next = null;
        }
        workers.execute(() -> send(round));
    }

    private void send(Round round) {
        Attempt attempt = sender.apply(round.marker);
        if (attempt == Attempt.NEEDLESS) {
            arrived(round.marker);
        }
        synchronized (this) {
            if (round.equals(present)) {
                timer = workers.after(attempt == Attempt.SENT ? REPEAT : POLL, () -> send(round));
            }
        }
    }

    /** Reports a marker that the consumer has got. One of another round has no effect. */
    void arrived(Ulid marker) {
        Round round;
        synchronized (this) {
            round = present;
            if (round == null || !round.marker.equals(marker)) {
                return;
            }
            present = null;
            Timers.cancel(timer);
        }
        round.done.complete(null);
        begin();
    }

    /** Leaves the futures open for good, since their messages have not been read. */
    synchronized void close() {
        closed = true;
        present = null;
        Timers.cancel(timer);
    }
}
