package io.mpreg.client.queue;

import static java.util.function.Function.identity;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.RoutedReceipt;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.spi.RefusedStage;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.RegistrationIds;
import io.mpreg.client.request.BinaryReplies;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.bin.QueueForm;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.queue.QueueForms;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Queues over a connection. */
public final class RemoteQueues implements QueueClient {

    private static final System.Logger LOG = System.getLogger(RemoteQueues.class.getName());
    private static final Duration SLOW = Duration.ofDays(1);

    private final Connection connection;
    private final ValueCodec codec;
    private final RegistrationIds ids;
    private final RetryAdvice advice;
    private final Map<String, RemoteConsumer<?>> live = new ConcurrentHashMap<>();

    public RemoteQueues(Connection connection, ValueCodec codec, RegistrationIds ids) {
        this.advice = new RetryAdvice(connection.threads());
        this.connection = connection;
        this.codec = codec;
        this.ids = ids;
    }

    private Fields ask(Request request) {
        return ClientFailures.await(connection.request(request));
    }

    private static Request on(String op, String queue) {
        return Request.op(op).with("queue", queue);
    }

    @Override
    public QueueSettings configure(QueueSpec spec) {
        return connection.call(QueueForms.CONFIGURE, spec);
    }

    @Override
    public boolean create(QueueSpec spec) {
        Fields reply = ask(Request.op("queue.create").all(QueueForms.SPEC.json(spec)));
        if (spec.replicas().orElse(1) != 1 && !reply.has("replicas")) {
            throw MpregRequestException.field(
                    "replicas",
                    "the node is too old for it, so queue '"
                            + spec.name()
                            + "' exists without replicas; delete the queue and upgrade the node");
        }
        Map<?, ?> differs = reply.object("differs").fields();
        if (!differs.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "queue ''{0}'' exists, with other settings than asked for: {1}; QueueClient.configure changes them",
                    spec.name(),
                    differs);
        }
        return reply.flag("created");
    }

    @Override
    public boolean delete(String queue) {
        return connection.call(QueueForms.DELETE, queue);
    }

    @Override
    public long purge(String queue) {
        return connection.call(QueueForms.PURGE, queue);
    }

    @Override
    public void pause(String queue) {
        connection.call(QueueForms.PAUSE, queue);
    }

    @Override
    public void resume(String queue) {
        connection.call(QueueForms.RESUME, queue);
    }

    @Override
    public List<String> list() {
        return connection.call(QueueForms.LIST, Nothing.VALUE);
    }

    @Override
    public Optional<QueueInfo> info(String queue) {
        try {
            return Optional.of(connection.call(QueueForms.INFO, queue));
        } catch (MpregException e) {
            if (e.code() == ErrorCode.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public void bind(QueueBinding binding) {
        Fields reply =
                ask(
                        on("queue.bind", binding.queue())
                                .with("patterns", binding.patterns())
                                .with("priority", binding.priority())
                                .with("weight", binding.weight())
                                .with("enabled", binding.enabled())
                                .with("guarantee", binding.guarantee()));
        if (binding.guarantee().isPresent() && !reply.has("guarantee")) {
            throw MpregRequestException.field(
                    "guarantee",
                    "the node is too old for it, so queue '"
                            + binding.queue()
                            + "' is bound without one; upgrade the node");
        }
    }

    @Override
    public int unbind(String queue, List<String> patterns) {
        return ask(on("queue.unbind", queue).unlessEmpty("patterns", patterns)).integer("removed");
    }

    @Override
    public SendReceipt send(String queue, QueueMessage message) {
        RefusedStage<SendReceipt> refusal = advice.refusal(queue);
        if (refusal != null) {
            throw ClientFailures.withCallSite(refusal.refusal());
        }
        SendReceipt receipt = sent(ask(sending(queue, message)));
        advice.accepted(queue);
        return receipt;
    }

    @Override
    public CompletionStage<SendReceipt> sendAsync(String queue, QueueMessage message) {
        if (advice.isIdle()) {
            return connection.ask(sending(queue, message), RemoteQueues::sent);
        }
        RefusedStage<SendReceipt> refusal = advice.refusal(queue);
        if (refusal != null) {
            return refusal;
        }
        return connection.ask(
                sending(queue, message),
                reply -> {
                    advice.accepted(queue);
                    return sent(reply);
                });
    }

    private Request sending(String queue, QueueMessage given) {
        QueueMessage message = Request.correlated(given);
        Request request =
                Request.op("queue.send").whenRefused(failure -> advice.refused(queue, failure));
        if (!QueueForm.fits(message)) {
            return message(request.with("queue", queue), message);
        }
        Payload payload = codec.encode(message.payload());
        QueueForm.Addressed addressed = new QueueForm.Addressed(queue, message, payload);
        return request.compact(
                (out, id) -> QueueForm.send(out, id, addressed),
                () -> message(request.with("queue", queue), message, payload));
    }

    private static SendReceipt sent(Fields reply) {
        SendReceipt compact = BinaryReplies.value(reply, SendReceipt.class);
        if (compact != null) {
            return compact;
        }
        return new SendReceipt(
                reply.ulid("messageId"),
                reply.text("correlationId", ""),
                reply.flag("duplicate"),
                reply.choice("durability", Durability.class, Durability.MEMORY),
                false,
                reply.flag("parked"));
    }

    @Override
    public RoutedReceipt sendVia(String topic, @Nullable Object payload) {
        return routed(ask(via(topic, QueueMessage.of(payload))), SendStrategy.FANOUT_ALL);
    }

    @Override
    public RoutedReceipt sendVia(String topic, QueueMessage message, SendStrategy strategy) {
        return routed(ask(via(topic, message, strategy)), strategy);
    }

    @Override
    public CompletionStage<RoutedReceipt> sendViaAsync(
            String topic, QueueMessage message, SendStrategy strategy) {
        return connection
                .ask(via(topic, message, strategy), identity())
                .thenApply(reply -> routed(reply, strategy));
    }

    private Request via(String topic, QueueMessage message, SendStrategy strategy) {
        return via(topic, message).with("strategy", strategy.name());
    }

    private Request via(String topic, QueueMessage message) {
        return message(Request.op("queue.sendVia"), Request.correlated(message))
                .with("topic", topic);
    }

    private static RoutedReceipt routed(Fields reply, SendStrategy strategy) {
        return new RoutedReceipt(
                reply.ulid("messageId"),
                reply.text("correlationId", ""),
                reply.texts("queues"),
                reply.texts("matchedPatterns"),
                reply.choice("strategy", SendStrategy.class, strategy),
                false,
                Duration.ofNanos(reply.whole("routingNs")));
    }

    private Request message(Request request, QueueMessage message) {
        return message(request, message, codec.encode(message.payload()));
    }

    private static Request message(Request request, QueueMessage message, Payload payload) {
        if (message.park()) {
            request.with("park", true);
        }
        return request.with("payload", Payloads.toFrame(payload))
                .with("topic", message.topic())
                .unlessEmpty("headers", message.headers().values())
                .with("correlationId", message.headers().correlationId())
                .with("messageId", message.messageId())
                .with(
                        "guarantee",
                        Optional.of(message.guarantee()).filter(any -> message.guaranteeSet()))
                .with("priority", message.priority())
                .millis("delayMs", message.delay())
                .with("deliverAt", message.deliverAt().map(Instant::toString))
                .millis("ttlMs", message.timeToLive())
                .with("dedupeId", message.dedupeId())
                .with("orderingKey", message.orderingKey())
                .with("requiredAcks", message.requiredAcks());
    }

    @Override
    public <T> Consumer consume(ConsumerSpec spec, Type type, DeliveryListener<T> listener) {
        String id = ids.unique(spec.id(), "k");
        RemoteConsumer<T> made =
                new RemoteConsumer<>(
                        id,
                        spec,
                        new QueueListener<>(codec, type, listener),
                        connection,
                        live::remove);
        RemoteConsumer<?> before = live.put(id, made);
        try {
            ClientFailures.await(connection.request(made.request()));
        } catch (RuntimeException e) {
            if (before == null) {
                live.remove(id, made);
            } else {
                live.replace(id, made, before);
            }
            throw e;
        }
        connection.registrations().add(made);
        if (before != null) {
            before.replaced();
        }
        return made;
    }

    /** Sends all batched acknowledgements before the client closes. */
    public void closing() {
        live.values().forEach(RemoteConsumer::flush);
    }

    public void delivery(QueueForm.Pushed push) {
        RemoteConsumer<?> consumer = live.get(push.consumer());
        if (consumer != null) {
            consumer.delivery(push);
        } else {
            // The consumer was closed while the delivery was in flight.
            connection.request(
                    Request.op("queue.nack")
                            .with("delivery", push.delivery())
                            .with("action", Refusal.Action.RELEASE.name())
                            .onLink(connection.epoch()));
        }
    }

    /** Handles a {@code consumer.ended} push. */
    public void ended(Fields push) {
        RemoteConsumer<?> consumer = live.get(push.text("consumer"));
        if (consumer != null) {
            consumer.endedBy(ClientFailures.of(push));
        }
    }

    /** Ends all consumers because the client is closed. */
    public void closed() {
        live.values().forEach(RemoteConsumer::replaced);
    }

    @Override
    public List<WaitingMessage> browse(String queue, int limit) {
        return pages("queue.browse", queue, limit).stream().map(QueueFrames::waiting).toList();
    }

    @Override
    public List<DeadLetter> deadLetters(String queue, int limit) {
        return pages("queue.dlq.list", queue, limit).stream()
                .map(letter -> QueueFrames.dead(queue, letter))
                .toList();
    }

    /*
     * Fetches page by page, because a reply must fit into one frame.
     */
    private List<Fields> pages(String op, String queue, int limit) {
        List<Fields> messages = new ArrayList<>();
        Optional<String> cursor = Optional.empty();
        do {
            Fields page =
                    ask(
                            on(op, queue)
                                    .with("limit", limit - messages.size())
                                    .with("cursor", cursor));
            messages.addAll(page.objects("messages"));
            cursor = page.optionalText("cursor");
        } while (cursor.isPresent() && messages.size() < limit);
        return messages;
    }

    @Override
    public Optional<DeadLetter> deadLetter(String queue, Ulid messageId) {
        return ask(
                        on("queue.dlq.list", queue)
                                .with("messageIds", List.of(messageId.toString()))
                                .with("limit", 1))
                .objects("messages")
                .stream()
                .map(letter -> QueueFrames.dead(queue, letter))
                .findFirst();
    }

    @Override
    public int redrive(String queue, RedriveSpec spec) {
        return ClientFailures.await(connection.request(redriving(queue, spec), timeout(spec)))
                .integer("redriven");
    }

    @Override
    public CompletionStage<Integer> redriveAsync(String queue, RedriveSpec spec) {
        return connection
                .ask(redriving(queue, spec), timeout(spec), identity())
                .thenApply(reply -> reply.integer("redriven"));
    }

    private static Request redriving(String queue, RedriveSpec spec) {
        Request request =
                on("queue.dlq.redrive", queue)
                        .unlessEmpty(
                                "messageIds",
                                spec.messageIds().stream().map(Ulid::toString).toList())
                        .with("to", spec.to());
        Map<String, Object> filter = new HashMap<>();
        spec.reason().ifPresent(reason -> filter.put("reason", reason));
        spec.topic().ifPresent(pattern -> filter.put("topic", pattern));
        if (!spec.headers().isEmpty()) {
            filter.put("headers", spec.headers());
        }
        request.unlessEmpty("filter", filter);
        spec.ratePerSecond().ifPresent(rate -> request.with("ratePerSecond", rate));
        return request;
    }

    /* Only the node knows how long a redrive takes at a limited rate. */
    private Duration timeout(RedriveSpec spec) {
        return spec.ratePerSecond().isPresent() ? SLOW : connection.timeout();
    }

    @Override
    public long purgeDeadLetters(String queue) {
        return connection.call(QueueForms.PURGE_DEAD, queue);
    }
}
