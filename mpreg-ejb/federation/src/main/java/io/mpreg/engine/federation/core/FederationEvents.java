package io.mpreg.engine.federation.core;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregSystem;
import io.mpreg.engine.event.EventSource;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationMessage;
import io.mpreg.engine.federation.spi.FederatedNode;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The monitor events, control topics and drop counts of federation.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class FederationEvents {

    private static final Logger LOG = System.getLogger(FederationEvents.class.getName());
    private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int MAX_KEYS = 1_000;

    /** The prefix of the control topics of forwarded messages. */
    public static final String FORWARD = "mpreg.federation.forward.";

    private final FederatedNode node;
    private final EventSource source;
    private final Map<String, Map<String, Long>> drops = new ConcurrentHashMap<>();
    private final Map<String, Long> warned = new HashMap<>();
    private final LongAdder dropped = new LongAdder();
    private final BooleanSupplier forwardingWatched;

    /** The subject of the latest event. It is immutable, so threads share it without a lock. */
    private @Nullable Subject latest;

    FederationEvents(FederatedNode node, BooleanSupplier forwardingWatched) {
        this.node = node;
        this.source =
                new EventSource(
                        MpregSystem.FEDERATION,
                        node.info(),
                        node.router(),
                        node.ulids(),
                        node.platform().clock());
        this.forwardingWatched = forwardingWatched;
    }

    /** Records that a link has come up or gone down. */
    public void link(String neighbour, boolean up) {
        if (node.monitor().watches(MpregSystem.FEDERATION)) {
            Object id = node.monitor().trackingId(MpregSystem.FEDERATION);
            node.monitor()
                    .record(
                            new Event(
                                    id,
                                    id,
                                    up ? "federation.linked" : "federation.unlinked",
                                    MpregSystem.FEDERATION,
                                    null,
                                    null,
                                    0,
                                    up,
                                    Map.of("link", neighbour)));
        }
    }

    /** Records that a message has left on a link. */
    public void forwarded(String link, Envelope envelope) {
        record("federation.forwarded", envelope, link, "");
        if (forwardingWatched.getAsBoolean()) {
            FederationMessage message = envelope.message();
            String base = FORWARD + envelope.target();
            publish(
                    topic(base + '.' + message.name()).orElseGet(() -> TopicName.of(base)),
                    Map.of(
                            "messageId",
                            message.id().toString(),
                            "kind",
                            message.operation().kind().name(),
                            "name",
                            message.name(),
                            "path",
                            envelope.path()));
        }
    }

    /** Records that a message has come in on a link. */
    public void received(String link, Envelope envelope) {
        record("federation.received", envelope, link, "");
    }

    /** Counts a drop for the link on which the message came or, at its source, was to leave. */
    public void dropped(Envelope envelope, DropCause cause) {
        int here = envelope.route().indexOf(node.info().cluster());
        dropped(envelope.route().get(here > 0 ? here - 1 : 1), envelope, cause);
    }

    public void dropped(String link, Envelope envelope, DropCause cause) {
        count(link, cause);
        if (envelope.type().hasMessage() && cause != DropCause.DUPLICATE) {
            record("federation.dropped", envelope, link, cause.word());
        }
    }

    public void count(String link, DropCause cause) {
        dropped.increment();
        if (drops.size() < MAX_KEYS || drops.containsKey(link)) {
            drops.computeIfAbsent(link, name -> new ConcurrentHashMap<>())
                    .merge(cause.word(), 1L, Long::sum);
        }
    }

    public long drops() {
        return dropped.sum();
    }

    public Map<String, Long> drops(String link) {
        return drops.getOrDefault(link, Map.of());
    }

    private void record(String type, Envelope envelope, String link, String reason) {
        if (!node.monitor().watches(MpregSystem.FEDERATION)) {
            return;
        }
        FederationMessage message = envelope.message();
        Subject subject = latest;
        if (subject == null || !subject.isOf(envelope, link)) {
            subject = Subject.of(envelope, link);
            latest = subject;
        }
        Map<String, String> details = subject.details();
        if (!reason.isEmpty()) {
            details = new HashMap<>(details);
            details.put("reason", reason);
        }
        node.monitor()
                .record(
                        new Event(
                                message.id(),
                                message.correlation(),
                                type,
                                MpregSystem.FEDERATION,
                                null,
                                subject.topic(),
                                0,
                                reason.isEmpty(),
                                Map.copyOf(details)));
    }

    /** The parts of an event that the messages of one name on one way have in common. */
    private record Subject(
            String link,
            List<String> path,
            FederationMessage.Operation operation,
            String name,
            @Nullable TopicName topic,
            Map<String, String> details) {

        static Subject of(Envelope envelope, String link) {
            FederationMessage.Operation operation = envelope.message().operation();
            String name = envelope.message().name();
            return new Subject(
                    link,
                    envelope.path(),
                    operation,
                    name,
                    operation == FederationMessage.Operation.PUBLISH
                            ? FederationEvents.topic(name).orElse(null)
                            : null,
                    Map.of(
                            "cluster",
                            link,
                            "path",
                            String.join(",", envelope.path()),
                            "kind",
                            operation.kind().name(),
                            "name",
                            name));
        }

        boolean isOf(Envelope envelope, String on) {
            return operation == envelope.message().operation()
                    && name.equals(envelope.message().name())
                    && link.equals(on)
                    && path.equals(envelope.path());
        }
    }

    private static Optional<TopicName> topic(String name) {
        try {
            return Optional.of(TopicName.of(name));
        } catch (MpregRequestException invalid) {
            return Optional.empty();
        }
    }

    /** Publishes {@code mpreg.federation.cluster.{cluster}.{change}}. */
    public void announce(String cluster, String change, Map<String, ?> facts) {
        topic("mpreg.federation.cluster." + cluster + '.' + change)
                .ifPresent(topic -> publish(topic, facts));
    }

    /** Publishes a control event. */
    public void publish(TopicName topic, Map<String, ?> facts) {
        source.publish(topic, facts, Headers.NONE);
    }

    /** Logs a problem, at most once a minute for each subject and code. */
    public synchronized void warn(String subject, MpregException problem) {
        long now = node.platform().clock().nanos();
        warned.values().removeIf(at -> now - at > QUIET_NANOS);
        if (warned.size() < MAX_KEYS && warned.putIfAbsent(subject + problem.code(), now) == null) {
            LOG.log(
                    Level.WARNING,
                    "{0}: federation: {1}: {2}",
                    problem.code().id(),
                    subject,
                    LogText.of(problem.getMessage()));
        }
    }
}
