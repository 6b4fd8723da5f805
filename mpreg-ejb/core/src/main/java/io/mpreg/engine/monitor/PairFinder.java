package io.mpreg.engine.monitor;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.Ulid;
import io.mpreg.engine.topic.TopicName;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Derives the interactions of systems from the stored events, so that they cost the message paths
 * nothing and include the work of remote clients.
 *
 * <p>The cause of an operation is the latest handler of its correlation in another system: a
 * listener, consumer or function. Without a handler it is the latest publication. Counts are
 * extrapolated for events that were not sampled, or were overwritten between two updates.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PairFinder {

    /** The places that a chunk of publications or deliveries may leave empty. */
    private static final int CHUNK = 64;

    private static final Set<String> OPERATIONS =
            Set.of(
                    "message.published",
                    "queue.enqueued",
                    "queue.forwarded",
                    "federation.forwarded",
                    "rpc.started",
                    "cache.put",
                    "cache.hit",
                    "cache.miss",
                    "cache.removed",
                    "cache.invalidated");
    private static final Set<String> HANDLERS =
            Set.of(
                    "message.delivered",
                    "queue.delivered",
                    "queue.received",
                    "federation.received",
                    "rpc.command.started",
                    "rpc.function.started");
    private static final Set<String> HANDLER_ENDS =
            Set.of(
                    "queue.acknowledged",
                    "queue.requeued",
                    "rpc.command.completed",
                    "rpc.command.failed");
    private static final Set<String> OUTCOMES =
            Set.of("rpc.completed", "queue.dead_lettered", "message.dropped", "federation.dropped");

    private final EventRing ring;
    private final Interactions interactions;
    private final MonitorSettings settings;
    private final String node;

    /** The first place that no update has seen. */
    private long unseen;

    /** The fraction that rounding has left over. */
    private double carry;

    PairFinder(EventRing ring, Interactions interactions, MonitorSettings settings, String node) {
        this.ring = ring;
        this.interactions = interactions;
        this.settings = settings;
        this.node = node;
    }

    /** Counts the interactions since the last update. */
    synchronized void update() {
        long from = unseen;
        long oldest = ring.total() - ring.capacity();
        LongSummaryStatistics fresh = new LongSummaryStatistics();
        Set<Object> correlations = new HashSet<>();
        ring.scan(
                from - CHUNK,
                event -> true,
                recorded -> {
                    if (recorded.sequence() >= Math.max(from, oldest)) {
                        fresh.accept(recorded.sequence());
                        if (mayHaveCause(recorded.event())) {
                            correlations.add(correlation(recorded.event()));
                        }
                    }
                });
        unseen = Math.max(from, fresh.getMax() + 1);
        if (correlations.isEmpty()) {
            return;
        }
        double weight =
                fresh.getMin() - from <= CHUNK
                        ? 1
                        : (unseen - from) / (double) (unseen - fresh.getMin());
        Map<Object, Chain> chains = new HashMap<>();
        for (RecordedEvent recorded :
                ring.select(event -> correlations.contains(correlation(event)))) {
            boolean counts = recorded.sequence() >= from && recorded.sequence() < unseen;
            chains.computeIfAbsent(correlation(recorded.event()), first -> new Chain())
                    .add(recorded, counts ? weight : 0);
        }
    }

    /* An id that was handed on is text. Another system's copy of a publication keeps the message id. */
    private static boolean mayHaveCause(Event event) {
        return (event.correlationId() instanceof String
                        || (event.system() != MpregSystem.PUBSUB && event.topic() != null))
                && (!event.success() || OPERATIONS.contains(event.type()));
    }

    private static Object correlation(Event event) {
        return event.correlationId() instanceof String text && Ulid.isValid(text)
                ? Ulid.parse(text)
                : event.correlationId();
    }

    private long rounded(double weight, MpregSystem from, MpregSystem to) {
        double share =
                Math.min(
                        settings.sampling().getOrDefault(from, 1.0),
                        settings.sampling().getOrDefault(to, 1.0));
        carry += share > 0 ? weight / share : weight;
        long whole = (long) carry;
        carry -= whole;
        return whole;
    }

    /** The state of one correlation while its events are replayed. */
    private final class Chain {

        /** The latest handler of each system, newest first. Ended ones come last. */
        private final ArrayDeque<RecordedEvent> handlers = new ArrayDeque<>(2);

        /** The causing system of each operation that may still fail. */
        private final Map<Object, MpregSystem> causes = new HashMap<>(0);

        private @Nullable RecordedEvent publication;

        void add(RecordedEvent recorded, double weight) {
            Event event = recorded.event();
            // Events with a target count themselves, and the node's own queues belong to other
            // systems.
            // A forwarded send is counted on its sender's node.
            if (event.target() != null
                    || event.details().containsKey("forwarded")
                    || event.details()
                            .getOrDefault("queue", "")
                            .startsWith(TopicName.CONTROL_PREFIX)) {
                return;
            }
            if (OPERATIONS.contains(event.type())) {
                operation(recorded, weight);
            } else if (HANDLERS.contains(event.type())
                    && (event.system() != MpregSystem.RPC
                            || node.equals(event.details().getOrDefault("node", node)))) {
                remove(event.system());
                handlers.addFirst(recorded);
            } else if (HANDLER_ENDS.contains(event.type())) {
                remove(event.system()).ifPresent(handlers::addLast);
            } else if (!event.success() && OUTCOMES.contains(event.type())) {
                MpregSystem from = causes.remove(event.trackingId());
                if (from != null && from != event.system() && weight > 0) {
                    interactions
                            .meter(from, event.system())
                            .countFailures(rounded(weight, from, event.system()));
                }
            }
        }

        private void operation(RecordedEvent effect, double weight) {
            Event event = effect.event();
            RecordedEvent cause = cause(event);
            if (cause != null && cause.event().system() != event.system()) {
                MpregSystem from = cause.event().system();
                causes.put(event.trackingId(), from);
                if (weight > 0) {
                    interactions
                            .meter(from, event.system())
                            .countMany(
                                    rounded(weight, from, event.system()),
                                    TimeUnit.MILLISECONDS.toNanos(
                                            effect.millis() - cause.millis()));
                }
            }
            if (event.system() == MpregSystem.PUBSUB) {
                publication = effect;
            }
        }

        private @Nullable RecordedEvent cause(Event effect) {
            if (publication != null
                    && publication.event().trackingId().equals(effect.trackingId())) {
                return publication;
            }
            return handlers.stream()
                    .filter(handler -> handler.event().system() != effect.system())
                    .findFirst()
                    .orElse(publication);
        }

        private Optional<RecordedEvent> remove(MpregSystem system) {
            Optional<RecordedEvent> found =
                    handlers.stream()
                            .filter(handler -> handler.event().system() == system)
                            .findFirst();
            found.ifPresent(handlers::remove);
            return found;
        }
    }
}
