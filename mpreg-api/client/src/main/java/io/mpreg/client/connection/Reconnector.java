package io.mpreg.client.connection;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregException;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.spi.Backoff;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.link.Link;
import io.mpreg.client.request.ClientFailures;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The succession of a connection's links: when one ends, the next is opened after a backoff.
 *
 * <pre>
 * state       a link is ready  the link ends                close
 * CONNECTING  CONNECTED        CONNECTING, with a new link  CLOSED
 * CONNECTED   -                CONNECTING, with a new link  CLOSED
 * CLOSED      CLOSED           CLOSED                       CLOSED
 * </pre>
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. One lock guards this state and the
 * phases of the links, so that observers see the changes in order. Nothing is sent under it.
 */
final class Reconnector implements LinkAttempt.Listener {
    private static final Backoff BACKOFF = new Backoff(100, 10_000);

    private static final System.Logger LOG = System.getLogger(Reconnector.class.getName());

    private final LinkAttempt.Shared shared;
    private long pauses;
    private final StateObservers observers;
    private final Object lock = new Object();
    private volatile PushHandler pushes = PushHandler.NONE;
    private volatile ConnectionState state = ConnectionState.CONNECTING;
    private volatile NodeInfo node = HelloReply.UNKNOWN;
    private volatile long epoch;
    private volatile @Nullable LinkAttempt usable;
    private volatile MpregException lastFailure =
            ClientFailures.unavailable("it has not answered yet");

    // Guarded by the lock.
    private @Nullable LinkAttempt current;
    private Runnable cancelRetry = () -> {};

    Reconnector(LinkAttempt.Shared shared) {
        this.shared = shared;
        this.observers = new StateObservers(shared.threads().callbacks());
    }

    void start(PushHandler target) {
        pushes = target;
        connect();
    }

    ConnectionState state() {
        return state;
    }

    void observe(Consumer<ConnectionState> observer) {
        observers.observe(observer);
    }

    NodeInfo node() {
        return node;
    }

    long epoch() {
        return epoch;
    }

    /** Returns the current link, ready or not; null between two links. */
    @Nullable LinkAttempt current() {
        synchronized (lock) {
            return current;
        }
    }

    /** Returns the current link if it is ready for the application's requests, or else null. */
    @Nullable LinkAttempt usable() {
        return usable;
    }

    /** Returns the reason for having no link. */
    MpregException lastFailure() {
        return lastFailure;
    }

    private void connect() {
        LinkAttempt attempt;
        synchronized (lock) {
            if (state == ConnectionState.CLOSED) {
                return;
            }
            attempt = new LinkAttempt(++epoch, shared, pushes, lock, this);
            current = attempt;
        }
        CompletionStage<Link> opening;
        try {
            opening = shared.connector().open(attempt);
        } catch (RuntimeException e) {
            attempt.closed(String.valueOf(e.getMessage()));
            return;
        }
        opening.whenComplete(
                (link, failure) -> {
                    if (failure != null) {
                        MpregException why = ClientFailures.unwrapped(failure);
                        logIfNew(why);
                        attempt.closed(String.valueOf(why.getMessage()));
                        lastFailure = why;
                        refused(why);
                    } else {
                        attempt.opened(link);
                    }
                });
    }

    /** Logs a refusal, which a client that only listens would not notice otherwise. */
    private void logIfNew(MpregException why) {
        if (why instanceof MpregAccessException && why.code() != lastFailure.code()) {
            LOG.log(System.Logger.Level.WARNING, "{0}", why.toString());
        }
    }

    /** Fails waiting requests at once if waiting cannot help, as with wrong credentials. */
    private void refused(MpregException why) {
        if (why.code() != ErrorCode.UNAVAILABLE && why.code() != ErrorCode.INTERNAL) {
            shared.pending().all().forEach(entry -> entry.fail(why));
        }
    }

    @Override
    public void greeted(NodeInfo by) {
        node = by;
    }

    @Override
    public boolean ready(LinkAttempt attempt) {
        if (current != attempt) {
            return false;
        }
        enter(ConnectionState.CONNECTED);
        usable = attempt;
        pauses = 0;
        return true;
    }

    @Override
    public boolean ended(LinkAttempt attempt, String reason) {
        lastFailure = ClientFailures.unavailable(reason);
        if (current != attempt) {
            return false;
        }
        boolean wasOpen = state == ConnectionState.CONNECTED;
        current = null;
        usable = null;
        enter(ConnectionState.CONNECTING);
        // An observer may have run on this thread, and closed the connection.
        if (state != ConnectionState.CLOSED) {
            cancelRetry = shared.threads().after(nextPause(), this::connect);
        }
        return wasOpen;
    }

    /** Ends the current link and opens no other; returns false if that has already happened. */
    boolean close() {
        LinkAttempt last;
        synchronized (lock) {
            if (state == ConnectionState.CLOSED) {
                return false;
            }
            enter(ConnectionState.CLOSED);
            last = current;
            current = null;
            usable = null;
            cancelRetry.run();
        }
        shared.connector().cancel();
        if (last != null) {
            last.end();
        }
        return true;
    }

    private void enter(ConnectionState next) {
        if (state != next) {
            state = next;
            observers.changed(next);
        }
    }

    /* Shortened at random, so that the clients of a lost node do not return together. */
    private Duration nextPause() {
        long full = BACKOFF.millis(pauses++);
        return Duration.ofMillis(full - ThreadLocalRandom.current().nextLong(full / 2 + 1));
    }
}
