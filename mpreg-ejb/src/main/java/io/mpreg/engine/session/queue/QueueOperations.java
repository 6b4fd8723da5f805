package io.mpreg.engine.session.queue;

import static io.mpreg.engine.gate.Action.ADMINISTER;
import static io.mpreg.engine.gate.Action.BROWSE;
import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.gate.Action.SEND;
import static io.mpreg.engine.session.core.Threading.READER;
import static io.mpreg.engine.session.core.Threading.WORKER;
import static io.mpreg.wire.queue.QueueForms.CONFIGURE;
import static io.mpreg.wire.queue.QueueForms.DELETE;
import static io.mpreg.wire.queue.QueueForms.INFO;
import static io.mpreg.wire.queue.QueueForms.LIST;
import static io.mpreg.wire.queue.QueueForms.PAUSE;
import static io.mpreg.wire.queue.QueueForms.PURGE;
import static io.mpreg.wire.queue.QueueForms.PURGE_DEAD;
import static io.mpreg.wire.queue.QueueForms.RESUME;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.transport.SizeEstimate;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.QueueForm;
import io.mpreg.wire.queue.QueueForms;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/** Operations that administer, browse and send to queues. */
public final class QueueOperations {

    private static final int LIMIT = 100;
    private static final Fields NOTHING = Fields.request(Map.of());

    private QueueOperations() {}

    public static void operations(OperationRows<OperationContext> all) {
        OperationRows<QueueClient> queues = all.on(context -> context.client().queues());
        queues.add(CONFIGURE, ADMINISTER, WORKER, QueueClient::configure)
                .provisionalIf((client, spec) -> client.isProvisionalQueue(spec.name()));
        queues.add(DELETE, ADMINISTER, WORKER, QueueClient::delete);
        queues.add(PURGE, ADMINISTER, WORKER, QueueClient::purge);
        queues.add(PURGE_DEAD, ADMINISTER, WORKER, QueueClient::purgeDeadLetters);
        queues.addVoid(PAUSE, ADMINISTER, WORKER, QueueClient::pause);
        queues.addVoid(RESUME, ADMINISTER, WORKER, QueueClient::resume);
        queues.add(LIST, MONITOR, WORKER, (client, nothing) -> client.list());
        queues.add(INFO, BROWSE, WORKER, QueueOperations::info);

        OperationRows<SessionCore> rows = all.on(context -> context.origin().orElseThrow());
        rows.addByHand("queue.create", ADMINISTER, WORKER, QueueOperations::create);
        rows.addByHand("queue.bind", ADMINISTER, WORKER, QueueOperations::bind);
        rows.addByHand("queue.unbind", ADMINISTER, WORKER, QueueOperations::unbind);
        rows.addByHand("queue.send", SEND, READER, QueueOperations::send);
        rows.addByHand("queue.sendVia", SEND, READER, QueueOperations::sendVia);
        rows.addByHand("queue.browse", BROWSE, WORKER, QueueOperations::browse);
        rows.addByHand("queue.dlq.list", BROWSE, WORKER, QueueOperations::deadLetters);
        rows.addByHand("queue.dlq.redrive", ADMINISTER, WORKER, QueueOperations::redrive);
    }

    private static NodeQueueClient of(SessionCore session) {
        return session.client().queues();
    }

    private static String queue(Fields fields) {
        return fields.text("queue");
    }

    /** Returns the fields of a reply about the request's queue. */
    static @Nullable Object[] about(
            SessionCore session, Fields request, @Nullable Object... fields) {
        return PendingReply.marked(session.client().isProvisionalQueue(queue(request)), fields);
    }

    private static void create(SessionCore session, Fields fields, PendingReply answer) {
        QueueSpec spec = QueueForms.SPEC.read(fields);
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

    private static QueueInfo info(QueueClient queues, String name) {
        return queues.info(name).orElseThrow(() -> MpregRequestException.notFound("queue", name));
    }

    private static void bind(SessionCore session, Fields fields, PendingReply answer) {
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

    private static void unbind(SessionCore session, Fields fields, PendingReply answer) {
        answer.ok("removed", of(session).unbind(queue(fields), fields.patterns("patterns")));
    }

    private static QueueMessage message(Fields fields) {
        return new QueueMessage(
                fields.payload("payload"),
                fields.optionalText("topic"),
                fields.correlatedHeaders(),
                fields.optionalUlid("messageId"),
                fields.choice("guarantee", Guarantee.class, Guarantee.AT_LEAST_ONCE),
                fields.integer("priority", 0, Integer.MIN_VALUE),
                fields.millis("delayMs"),
                fields.optionalMillis("ttlMs"),
                fields.optionalText("dedupeId"),
                fields.optionalText("orderingKey"),
                fields.integer("requiredAcks", 1, 1),
                fields.optionalInstant("deliverAt"),
                Optional.empty(),
                fields.has("guarantee"),
                fields.flag("park", false));
    }

    private static void send(SessionCore session, Fields fields, PendingReply answer) {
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

    private static void sendVia(SessionCore session, Fields fields, PendingReply answer) {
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

    private static void browse(SessionCore session, Fields fields, PendingReply answer) {
        ReplyPage messages = new ReplyPage(session);
        Optional<String> cursor =
                of(session)
                        .browse(page(fields), message -> messages.add(waiting(session, message)));
        messages.answer(answer, cursor);
    }

    private static QueuePage page(Fields fields) {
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

    private static void deadLetters(SessionCore session, Fields fields, PendingReply answer) {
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

    private static void redrive(SessionCore session, Fields fields, PendingReply answer) {
        Fields filter = fields.optionalObject("filter").orElse(NOTHING);
        RedriveSpec spec =
                new RedriveSpec(
                        ids(fields),
                        fields.optionalText("to"),
                        filter.optionalText("reason"),
                        filter.optionalText("topic"),
                        filter.correlatedHeaders().values(),
                        fields.has("ratePerSecond")
                                ? OptionalDouble.of(fields.number("ratePerSecond"))
                                : OptionalDouble.empty());
        answer.okWhenDone(
                of(session).redriveAsync(queue(fields), spec),
                redriven -> new Object[] {"redriven", redriven});
    }

    private static List<Ulid> ids(Fields fields) {
        List<Ulid> ids = new ArrayList<>();
        for (String text : fields.texts("messageIds")) {
            if (!Ulid.isValid(text)) {
                throw fields.invalid(
                        "messageIds", "'" + Fields.shortened(text) + "' is not a ULID");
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
