package io.mpreg.api.cdi.node;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.spi.Backoff;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * All registrations of an application, and the retries of failed ones.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TrackedRegistrations {
    private static final Backoff RETRIES = new Backoff(1_000, 30_000);

    private static final System.Logger LOG = System.getLogger(TrackedRegistrations.class.getName());

    private final NodeTracker node;
    private final List<TrackedRegistration<?>> all = new CopyOnWriteArrayList<>();
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean retrying = new AtomicBoolean();
    private final AtomicBoolean waiting = new AtomicBoolean();
    private final AtomicLong retries = new AtomicLong();
    private volatile boolean closed;

    TrackedRegistrations(NodeTracker node) {
        this.node = node;
    }

    void add(TrackedRegistration<?> tracked) {
        all.add(tracked);
        if (closed) {
            tracked.close();
            all.remove(tracked);
        }
    }

    void remove(TrackedRegistration<?> tracked) {
        all.remove(tracked);
    }

    /** Makes the registrations that the node lacks, and schedules a retry if one fails. */
    void registerWith(AttachedNode at) {
        boolean complete = true;
        boolean postponed = false;
        for (TrackedRegistration<?> tracked : all) {
            try {
                node.host()
                        .register(
                                tracked.description(),
                                () -> tracked.registerWith(at, node::isCurrent));
                logged.remove(tracked.description());
            } catch (MpregUnavailableException e) {
                tracked.missing(at, describe(e), false);
                complete = false;
                if (isPostponed(e)) {
                    postponed = true;
                    logWaiting(e);
                    continue;
                }
                logOnce(tracked, e);
                if (!e.details().containsKey("queue")) {
                    // Each remaining registration would wait just as long for the node.
                    all.forEach(other -> other.missing(at, describe(e), false));
                    break;
                }
            } catch (RuntimeException e) {
                tracked.missing(at, describe(e), isFinal(e));
                complete &= isFinal(e);
                logOnce(tracked, e);
            }
        }
        if (complete || postponed) {
            // The node holds such an attempt back itself, so a longer pause only delays.
            retries.set(0);
        }
        if (complete) {
            waiting.set(false);
        } else {
            retryLater();
        }
    }

    /** Schedules the next attempt, unless one is scheduled already. */
    void retryLater() {
        if (!closed && retrying.compareAndSet(false, true)) {
            node.executeLater(RETRIES.pause(retries.getAndIncrement()), this::retryNow);
        }
    }

    private void retryNow() {
        retrying.set(false);
        node.refresh();
    }

    /** Returns whether the node has answered that it is not current, or that a queue is away. */
    private static boolean isPostponed(MpregUnavailableException failure) {
        return failure.details().containsKey("retryAfterMs");
    }

    private void logWaiting(MpregException cause) {
        if (!closed && waiting.compareAndSet(false, true)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "application ''{0}'' registers its remaining consumers and subscribers as soon as the node can take them: {1} {2}",
                    node.application().name(),
                    cause.code().id(),
                    cause.getMessage());
        }
    }

    /** Returns whether a retry at the same node would fail again. */
    private static boolean isFinal(RuntimeException failure) {
        return failure instanceof MpregException known
                && (known.code() == ErrorCode.BAD_REQUEST
                        || known.code() == ErrorCode.BAD_SELECTOR);
    }

    private void logOnce(TrackedRegistration<?> tracked, RuntimeException failure) {
        if (closed || !logged.add(tracked.description())) {
            return;
        }
        LOG.log(
                isFinal(failure) ? System.Logger.Level.ERROR : System.Logger.Level.WARNING,
                isFinal(failure)
                        ? "{0} is refused by the node: {1}"
                        : "{0} could not be registered and will be retried: {1}",
                tracked.description(),
                describe(failure));
    }

    static String describe(RuntimeException failure) {
        return failure instanceof MpregException known
                ? known.code().id() + " " + known.getMessage()
                : failure.toString();
    }

    /**
     * Ends all registrations.
     *
     * @param byConnection whether they end with a connection and need no request each
     */
    void close(boolean byConnection) {
        closed = true;
        all.forEach(byConnection ? TrackedRegistration::detach : TrackedRegistration::close);
        all.clear();
        logged.clear();
    }
}
