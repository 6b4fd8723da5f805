package io.mpreg.api.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;

/**
 * The flows of a client that are defined and not yet started. Each is logged after 30 s, or when
 * the client ends, once for its place in the code. Nothing is thrown, because code that has given
 * its flow up looks the same as code that has forgotten it.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.5
 */
public final class UnstartedFlows {
    private static final System.Logger LOG = System.getLogger(UnstartedFlows.class.getName());
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** A further flow is not watched. */
    private static final int MAX_WATCHED = 1_000;

    /**
     * A flow.
     *
     * @param place the code that has defined it
     * @param strict whether it is an error to forget it
     */
    public record Defined(String kind, String id, String place, boolean strict) {}

    private final BiFunction<Duration, Runnable, Runnable> timers;

    // Guarded by this. The application's code bounds the number of places.
    private final Map<Object, Defined> watched = new LinkedHashMap<>();
    private final Set<String> reportedPlaces = new HashSet<>();
    private long unwatched;

    /**
     * Creates an empty set.
     *
     * @param timers runs an action after a delay, and returns its cancellation
     */
    public UnstartedFlows(BiFunction<Duration, Runnable, Runnable> timers) {
        this.timers = timers;
    }

    /** Begins to wait for the start of a flow, and returns the action that ends the wait. */
    public Runnable watch(Defined flow) {
        Object key = new Object();
        if (!add(key, flow)) {
            return () -> {};
        }
        try {
            Runnable cancel = timers.apply(PATIENCE, () -> report(key));
            return () -> {
                remove(key);
                cancel.run();
            };
        } catch (RejectedExecutionException stopping) {
            return () -> remove(key);
        }
    }

    private synchronized boolean add(Object key, Defined flow) {
        if (reportedPlaces.contains(flow.place)) {
            return false;
        }
        if (watched.size() >= MAX_WATCHED) {
            unwatched++;
            return false;
        }
        watched.put(key, flow);
        return true;
    }

    private synchronized void remove(Object key) {
        watched.remove(key);
    }

    private synchronized void report(Object key) {
        Defined flow = watched.remove(key);
        if (flow != null && reportedPlaces.add(flow.place)) {
            LOG.log(
                    flow.strict ? Level.ERROR : Level.WARNING,
                    "{0}: workflow ''{1}'' of the kind ''{2}'' was defined at {3} and not started; call start(), or discard() to give it up. This place is reported once{4}",
                    ErrorCode.BAD_REQUEST.id(),
                    LogText.of(flow.id),
                    flow.kind,
                    flow.place,
                    unwatched == 0 ? "" : ", and " + unwatched + " flows were too many to watch");
        }
    }

    /** Reports the remaining flows, at the end of the client. */
    public synchronized void reportAll() {
        List.copyOf(watched.keySet()).forEach(this::report);
    }
}
