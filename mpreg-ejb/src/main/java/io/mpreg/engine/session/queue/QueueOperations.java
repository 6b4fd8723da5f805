package io.mpreg.engine.session.queue;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.session.core.OperationRegistry;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.RequestFields;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.transport.SizeEstimate;
import io.mpreg.wire.bin.QueueForm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Operations that administer, browse and send to queues. */
public final class QueueOperations {

    private static final int LIMIT = 100;
    private static final RequestFields NOTHING = new RequestFields("", Map.of());

    private QueueOperations() {}

    public static void operations(OperationRegistry<SessionCore> registry) {
        registry.blocking("queue.create", QueueOperations::create)
                .blocking("queue.configure", QueueOperations::configure)
                .blocking("queue.delete", (s, f, a) -> a.ok("deleted", of(s).delete(queue(f))))
                .blocking("queue.purge", (s, f, a) -> a.ok("purged", of(s).purge(queue(f))))
                .blocking("queue.pause", QueueOperations::pause)
                .blocking("queue.resume", QueueOperations::resume)
                .blocking("queue.list", (s, f, a) -> a.ok("queues", of(s).list()))
                .blocking("queue.info", QueueOperations::info)
                .blocking("queue.bind", QueueOperations::bind)
                .blocking("queue.unbind", QueueOperations::unbind)
                .nonBlocking("queue.send", QueueOperations::send)
                .nonBlocking("queue.sendVia", QueueOperations::sendVia)
                .blocking("queue.browse", QueueOperations::browse)
                .blocking("queue.dlq.list", QueueOperations::deadLetters)
                .blocking("queue.dlq.redrive", QueueOperations::redrive)
                .blocking(
                        "queue.dlq.purge",
                        (s, f, a) -> a.ok("purged", of(s).purgeDeadLetters(queue(f))));
    }

    private static NodeQueueClient of(SessionCore session) {
        return session.client().queues();
    }

    private static String queue(RequestFields fields) {
        return fields.text("queue");
    }

    /** Returns the fields of a reply about the request's queue. */
    static @Nullable Object[] about(
            SessionCore session, RequestFields request, @Nullable Object... fields) {
        return PendingReply.marked(session.client().isProvisionalQueue(queue(request)), fields);
    }

    private static QueueSpec spec(RequestFields fields) {
        return new QueueSpec(
                queue(fields),
                fields.choice("type", QueueType.class),
                whole(fields, "maxDepth", 1),
                whole(fields, "maxRetries", 0),
                fields.millis("ackTimeoutMs"),
                fields.millis("ttlMs"),
                fields.millis("backoffMs"),
                fields.choice("dedupe", Dedupe.class),
                fields.millis("dedupeWindowMs"),
                flag(fields, "deadLetter"),
                fields.choice("durability", Durability.class),
                flag(fields, "singleActive"),
                fields.millis("delayMs"),
                whole(fields, "replicas", 1));
    }

    private static void configure(SessionCore session, RequestFields fields, PendingReply answer) {
        answer.ok(about(session, fields, "config", settings(of(session).configure(spec(fields)))));
    }

    private static void create(SessionCore session, RequestFields fields, PendingReply answer) {
        QueueSpec spec = spec(fields);
        boolean created = of(session).create(spec);
        Optional<QueueSettings> existing =
                created ? Optional.empty() : existing(session, spec.name());
        Map<String, Object> differs = new LinkedHashMap<>();
        existing.map(spec::differences)
                .orElse(Map.of())
                .forEach((name, one) -> differ(differs, name, one));
        List<Object> reply = new ArrayList<>(List.of("created", created));
        if (!differs.isEmpty()) {
            reply.addAll(List.of("differs", differs));
        }
        // A node of version 0.1 ignores the field, which a client can tell by its absence here.
        spec.replicas()
                .ifPresent(
                        asked ->
                                reply.addAll(
                                        List.of(
                                                "replicas",
                                                existing.map(QueueSettings::replicas)
                                                        .orElse(asked))));
        answer.ok(about(session, fields, reply.toArray()));
    }

    /*
     * Adds a differing setting, with the protocol's name and unit.
     */
    private static void differ(Map<String, Object> all, String name, QueueSpec.Difference one) {
        boolean time = one.has() instanceof Duration;
        String field = name.equals("timeToLive") ? "ttlMs" : time ? name + "Ms" : name;
        all.put(field, WireValues.object("has", plain(one.has()), "asked", plain(one.asked())));
    }

    private static Object plain(Object setting) {
        return setting instanceof Duration time ? (Object) WireValues.millis(time) : setting;
    }

    private static Optional<Boolean> flag(RequestFields fields, String name) {
        return fields.has(name) ? Optional.of(fields.flag(name, false)) : Optional.empty();
    }

    private static OptionalInt whole(RequestFields fields, String name, int least) {
        return fields.has(name) ? OptionalInt.of(fields.integer(name, least)) : OptionalInt.empty();
    }

    private static void pause(SessionCore session, RequestFields fields, PendingReply answer) {
        of(session).pause(queue(fields));
        answer.ok();
    }

    private static void resume(SessionCore session, RequestFields fields, PendingReply answer) {
        of(session).resume(queue(fields));
        answer.ok();
    }

    private static void info(SessionCore session, RequestFields fields, PendingReply answer) {
        String name = queue(fields);
        QueueInfo info =
                of(session)
                        .info(name)
                        .orElseThrow(() -> MpregRequestException.notFound("queue", name));
        answer.ok(
                "queue",
                info.name(),
                "config",
                settings(info.settings()),
                "stats",
                stats(info.stats()),
                "paused",
                info.paused(),
                "leader",
                info.leader().orElse(null),
                "replicas",
                info.replicas());
    }

    private static Map<String, Object> settings(QueueSettings settings) {
        return WireValues.object(
                "type",
                settings.type(),
                "maxDepth",
                settings.maxDepth(),
                "maxRetries",
                settings.maxRetries(),
                "ackTimeoutMs",
                WireValues.millis(settings.ackTimeout()),
                "ttlMs",
                settings.timeToLive().map(WireValues::millis).orElse(null),
                "backoffMs",
                WireValues.millis(settings.backoff()),
                "dedupe",
                settings.dedupe(),
                "dedupeWindowMs",
                WireValues.millis(settings.dedupeWindow()),
                "deadLetter",
                settings.deadLetter(),
                "durability",
                settings.durability(),
                "singleActive",
                settings.singleActive(),
                "delayMs",
                WireValues.millis(settings.delay()),
                "replicas",
                settings.replicas());
    }

    private static Map<String, Object> stats(QueueStats stats) {
        return WireValues.object(
                "sent", stats.sent(),
                "delivered", stats.delivered(),
                "acknowledged", stats.acknowledged(),
                "failed", stats.failed(),
                "expired", stats.expired(),
                "requeued", stats.requeued(),
                "deadLettered", stats.deadLettered(),
                "depth", stats.depth(),
                "inFlight", stats.inFlight(),
                "oldestAgeMs", stats.oldestAgeMs(),
                "successRate", stats.successRate(),
                "sentPerSecond", stats.sentPerSecond(),
                "deliveredPerSecond", stats.deliveredPerSecond(),
                "acknowledgedPerSecond", stats.acknowledgedPerSecond(),
                "processing",
                        WireValues.object(
                                "p50", stats.processingP50Ms(),
                                "p95", stats.processingP95Ms(),
                                "p99", stats.processingP99Ms()));
    }

    private static void bind(SessionCore session, RequestFields fields, PendingReply answer) {
        List<String> patterns = fields.patterns("patterns");
        if (patterns.isEmpty()) {
            throw fields.invalid("patterns", "at least one is needed");
        }
        Optional<Guarantee> guarantee = fields.choice("guarantee", Guarantee.class);
        of(session)
                .bind(
                        new QueueBinding(
                                queue(fields),
                                patterns,
                                fields.integer("priority", 0, Integer.MIN_VALUE),
                                fields.integer("weight", 1, 1),
                                fields.flag("enabled", true),
                                guarantee));
        // An older node ignores the field, which a client can tell by its absence here.
        guarantee.ifPresentOrElse(
                given -> answer.ok(about(session, fields, "guarantee", given)),
                () -> answer.ok(about(session, fields)));
    }

    private static void unbind(SessionCore session, RequestFields fields, PendingReply answer) {
        answer.ok("removed", of(session).unbind(queue(fields), fields.patterns("patterns")));
    }

    private static QueueMessage message(RequestFields fields) {
        return new QueueMessage(
                fields.payload("payload"),
                fields.optionalText("topic"),
                fields.headers(),
                fields.ulid("messageId"),
                fields.choice("guarantee", Guarantee.class, Guarantee.AT_LEAST_ONCE),
                fields.integer("priority", 0, Integer.MIN_VALUE),
                fields.millis("delayMs", Duration.ZERO),
                fields.millis("ttlMs"),
                fields.optionalText("dedupeId"),
                fields.optionalText("orderingKey"),
                fields.integer("requiredAcks", 1, 1),
                fields.instant("deliverAt"),
                Optional.empty(),
                fields.has("guarantee"),
                fields.flag("park", false));
    }

    private static void send(SessionCore session, RequestFields fields, PendingReply answer) {
        String queue = queue(fields);
        answer.okWhenDone(
                of(session).sendAsync(queue, session.principalHeader().stamp(message(fields))),
                receipt ->
                        PendingReply.marked(
                                session.client().isProvisionalQueue(queue),
                                "messageId",
                                receipt.messageId(),
                                "correlationId",
                                receipt.correlationId(),
                                "duplicate",
                                receipt.duplicate(),
                                "durability",
                                receipt.durability(),
                                "parked",
                                receipt.parked()));
    }

    /** Handles a compact send. */
    public static void send(SessionCore session, long number, QueueForm.Addressed addressed) {
        long started = session.host().platform().clock().nanos();
        session.runInOrder(
                () ->
                        of(session)
                                .sendAsync(
                                        addressed.queue(),
                                        session.principalHeader().stamp(addressed.message()))
                                .whenComplete(
                                        (receipt, failure) -> {
                                            if (failure != null) {
                                                session.refuse(
                                                        number, "queue.send", started, failure);
                                            } else {
                                                session.requests()
                                                        .completed("queue.send", 1, started);
                                                session.send(new SendReply(number, receipt), true);
                                            }
                                        }),
                refusal -> session.refuse(number, "queue.send", started, refusal));
    }

    private static void sendVia(SessionCore session, RequestFields fields, PendingReply answer) {
        answer.okWhenDone(
                of(session)
                        .sendViaAsync(
                                fields.text("topic"),
                                session.principalHeader().stamp(message(fields)),
                                fields.choice(
                                        "strategy",
                                        SendStrategy.class,
                                        session.client().sendStrategy())),
                receipt ->
                        new Object[] {
                            "messageId",
                            receipt.messageId(),
                            "correlationId",
                            receipt.correlationId(),
                            "queues",
                            receipt.queues(),
                            "matchedPatterns",
                            receipt.matchedPatterns(),
                            "strategy",
                            receipt.strategy(),
                            "routingMs",
                            receipt.routingTime().toMillis(),
                            "routingNs",
                            receipt.routingTime().toNanos()
                        });
    }

    private static void browse(SessionCore session, RequestFields fields, PendingReply answer) {
        ReplyPage messages = new ReplyPage(session);
        Optional<String> cursor =
                of(session)
                        .browse(page(fields), message -> messages.add(waiting(session, message)));
        messages.answer(answer, cursor);
    }

    private static QueuePage page(RequestFields fields) {
        return new QueuePage(
                queue(fields), fields.integer("limit", LIMIT, 1), fields.optionalText("cursor"));
    }

    /** One page of messages. The first message always fits. */
    private static final class ReplyPage {

        /** Allowance for the other fields of the reply. */
        private static final int ENVELOPE = 1 << 10;

        /**
         * Page size limit. It is below the reply limit because several clients may browse at once.
         */
        private static final int PAGE = 4 << 20;

        private final List<Map<String, Object>> messages = new ArrayList<>();
        private long left;

        ReplyPage(SessionCore session) {
            left = (long) Math.min(PAGE, session.host().settings().maxReply()) - ENVELOPE;
        }

        boolean add(Map<String, Object> message) {
            long size = SizeEstimate.of(message);
            if (size > left && !messages.isEmpty()) {
                return false;
            }
            left -= size;
            return messages.add(message);
        }

        void answer(PendingReply answer, Optional<String> cursor) {
            if (cursor.isPresent()) {
                answer.ok("messages", messages, "cursor", cursor.get());
            } else {
                answer.ok("messages", messages);
            }
        }
    }

    private static Map<String, Object> waiting(SessionCore session, WaitingMessage message) {
        return WireValues.object(
                "messageId", message.messageId().toString(),
                "topic", message.topic().orElse(null),
                "payload", message.payload(),
                "headers", message.headers().values(),
                "priority", message.priority(),
                "attempts", message.attempts(),
                "timestamp", session.host().timestamps().text(message.timestamp()));
    }

    private static void deadLetters(
            SessionCore session, RequestFields fields, PendingReply answer) {
        ReplyPage messages = new ReplyPage(session);
        QueuePage page = page(fields);
        List<Ulid> ids = ids(fields);
        Optional<String> cursor =
                fields.has("messageIds") && ids.isEmpty()
                        ? Optional.empty()
                        : of(session)
                                .deadLetters(
                                        page, ids, letter -> messages.add(dead(session, letter)));
        messages.answer(answer, cursor);
    }

    private static Map<String, Object> dead(SessionCore session, DeadLetter letter) {
        return WireValues.object(
                "messageId", letter.messageId().toString(),
                "queue", letter.queue(),
                "topic", letter.topic().orElse(null),
                "payload", letter.payload(),
                "headers", letter.headers().values(),
                "reason", letter.reason(),
                "attempts", letter.attempts(),
                "lastError", letter.lastError(),
                "sentAt", session.host().timestamps().text(letter.sentAt()),
                "diedAt", session.host().timestamps().text(letter.diedAt()));
    }

    private static void redrive(SessionCore session, RequestFields fields, PendingReply answer) {
        RequestFields filter = fields.object("filter").orElse(NOTHING);
        RedriveSpec spec =
                new RedriveSpec(
                        ids(fields),
                        fields.optionalText("to"),
                        filter.optionalText("reason"),
                        filter.optionalText("topic"),
                        filter.headers().values(),
                        fields.has("ratePerSecond")
                                ? OptionalDouble.of(fields.decimal("ratePerSecond"))
                                : OptionalDouble.empty());
        answer.okWhenDone(
                of(session).redriveAsync(queue(fields), spec),
                redriven -> new Object[] {"redriven", redriven});
    }

    private static List<Ulid> ids(RequestFields fields) {
        List<Ulid> ids = new ArrayList<>();
        for (String text : fields.texts("messageIds")) {
            if (!Ulid.isValid(text)) {
                throw fields.invalid(
                        "messageIds", "'" + RequestFields.shortened(text) + "' is not a ULID");
            }
            ids.add(Ulid.parse(text));
        }
        return ids;
    }

    /** Returns the settings of a queue; empty while its owner is away. */
    private static Optional<QueueSettings> existing(SessionCore session, String queue) {
        try {
            return of(session).info(queue).map(QueueInfo::settings);
        } catch (MpregUnavailableException e) {
            return Optional.empty();
        }
    }
}
