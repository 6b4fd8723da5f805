package io.mpreg.api.cdi.client;

import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.cdi.receiver.Listeners;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.RoutedReceipt;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.queue.pull.BrowsePage;
import io.mpreg.api.queue.pull.BrowseSpec;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.spi.EarlyDeclarer;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.spi.StartupHold;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.wire.queue.NeverDue;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The queues of the current node. Consumers survive its replacement. */
final class InjectedQueues implements QueueClient {

    private final NodeTracker node;
    private final Joining joining;
    private final Listeners listeners;
    private final CapturedValues values;

    InjectedQueues(NodeTracker node, Joining joining, Listeners listeners) {
        this.node = node;
        this.joining = joining;
        this.listeners = listeners;
        this.values = new CapturedValues(node.carriers());
    }

    private QueueClient queues() {
        return node.client().queues();
    }

    /* A temporary queue outlives a call, so it belongs to the application and not to its caller. */
    private QueueClient queues(String queue) {
        return TemporaryQueue.isTemporary(queue) ? ofApplication() : queues();
    }

    private QueueClient ofApplication() {
        return node.clientOf(Identity.NONE).queues();
    }

    @Override
    public TemporaryQueue createTemporary(QueueType type) {
        return ofApplication().createTemporary(type);
    }

    @Override
    public boolean create(QueueSpec spec) {
        return node.early().create(spec);
    }

    @Override
    public QueueSettings configure(QueueSpec spec) {
        return queues(spec.name()).configure(spec);
    }

    @Override
    public boolean delete(String queue) {
        return queues(queue).delete(queue);
    }

    @Override
    public long purge(String queue) {
        return queues(queue).purge(queue);
    }

    @Override
    public List<Ulid> remove(String queue, List<Ulid> messageIds) {
        return queues(queue).remove(queue, messageIds);
    }

    @Override
    public void pause(String queue) {
        queues(queue).pause(queue);
    }

    @Override
    public void resume(String queue) {
        queues(queue).resume(queue);
    }

    @Override
    public List<String> list() {
        return queues().list();
    }

    @Override
    public Optional<QueueInfo> info(String queue) {
        return queues(queue).info(queue);
    }

    @Override
    public void bind(QueueBinding binding) {
        if (TemporaryQueue.isTemporary(binding.queue())) {
            ofApplication().bind(binding);
            return;
        }
        node.startup().binds(binding.queue());
        node.early().bind(binding);
    }

    @Override
    public int unbind(String queue, List<String> patterns) {
        return queues(queue).unbind(queue, patterns);
    }

    @Override
    public SendReceipt send(String queue, QueueMessage given) {
        QueueMessage message = values.onto(given);
        // A send to an outbox may find no node that checks it.
        NeverDue.checkOwnTimes(queue, message, node.application().settings().edition());
        node.startup().sendsTo(queue);
        return joining.joins(message.transactions(), message.payload())
                ? joining.defer(message.payload(), operations -> operations.send(queue, message))
                        .receipt()
                : node.early()
                        .send(
                                queue,
                                () -> queues().send(queue, message),
                                () -> sendEarly(queue, message));
    }

    private Optional<SendReceipt> sendEarly(String queue, QueueMessage message) {
        return joining.early(operations -> operations.send(queue, message))
                .map(DeferredOperation.Send::receipt);
    }

    @Override
    public CompletionStage<SendReceipt> sendAsync(String queue, QueueMessage message) {
        node.startup().sendsTo(queue);
        return joining.joins(message.transactions(), message.payload())
                ? joining.completed(() -> send(queue, message))
                : joining.async(
                        queue,
                        () -> send(queue, message),
                        () -> queues().sendAsync(queue, values.onto(message)));
    }

    /** Returns the queues once they have the application's declared bindings. */
    private QueueClient bound(String topic) {
        node.startup().sends(StartupHold.TOPICS);
        node.prerequisites().meetForTopic(topic);
        return queues();
    }

    @Override
    public RoutedReceipt sendVia(String topic, @Nullable Object payload) {
        return sendMessageVia(topic, QueueMessage.of(payload));
    }

    @Override
    public RoutedReceipt sendMessageVia(String topic, QueueMessage given) {
        QueueMessage message = values.onto(given);
        return sendVia(
                topic,
                message.transactions(),
                message.payload(),
                operations ->
                        operations
                                .sendVia(topic, message, SendStrategy.FANOUT_ALL)
                                .byDefaultStrategy(),
                () -> queues().sendMessageVia(topic, message));
    }

    @Override
    public RoutedReceipt sendVia(String topic, QueueMessage given, SendStrategy strategy) {
        QueueMessage message = values.onto(given);
        return sendVia(
                topic,
                message.transactions(),
                message.payload(),
                operations -> operations.sendVia(topic, message, strategy),
                () -> queues().sendVia(topic, message, strategy));
    }

    private RoutedReceipt sendVia(
            String topic,
            Optional<TransactionMode> mode,
            @Nullable Object payload,
            Function<DeferredOperations, DeferredOperation.SendVia> later,
            Supplier<RoutedReceipt> now) {
        node.startup().sends(StartupHold.TOPICS);
        return joining.joins(mode, payload)
                ? joining.defer(payload, later).receipt()
                : node.early()
                        .route(
                                topic,
                                now,
                                () -> joining.early(later).map(DeferredOperation.SendVia::receipt));
    }

    @Override
    public CompletionStage<RoutedReceipt> sendViaAsync(
            String topic, QueueMessage message, SendStrategy strategy) {
        return joining.joins(message.transactions(), message.payload())
                ? joining.completed(() -> sendVia(topic, message, strategy))
                : joining.async(
                        EarlyDeclarer.TOPICS,
                        () -> sendVia(topic, message, strategy),
                        () -> bound(topic).sendViaAsync(topic, values.onto(message), strategy));
    }

    @Override
    public <T> Consumer consume(ConsumerSpec spec, Type type, DeliveryListener<T> listener) {
        return new ConsumerHandle(
                node,
                node.early().register(listeners.consumer(spec, type, listener), spec),
                spec.queue());
    }

    @Override
    public <T> PullConsumer<T> openPull(ConsumerSpec spec, Type type) {
        TrackedRegistration<PullConsumer<T>> tracked =
                listeners.other(
                        "the pull consumer of queue " + spec.queue(),
                        (client, id) ->
                                client.queues().openPull(id.map(spec::id).orElse(spec), type));
        return new PullHandle<>(node, node.early().register(tracked, spec), spec.queue());
    }

    @Override
    public List<WaitingMessage> browse(String queue, int limit) {
        return queues(queue).browse(queue, limit);
    }

    @Override
    public BrowsePage browse(BrowseSpec spec) {
        return queues(spec.queue()).browse(spec);
    }

    @Override
    public List<DeadLetter> deadLetters(String queue, int limit) {
        return queues(queue).deadLetters(queue, limit);
    }

    @Override
    public List<DeadLetter> deadLetters(String queue, Map<String, String> carried, int limit) {
        return queues(queue).deadLetters(queue, carried, limit);
    }

    @Override
    public Optional<DeadLetter> deadLetter(String queue, Ulid messageId) {
        return queues(queue).deadLetter(queue, messageId);
    }

    @Override
    public Optional<ExceptionText> deadLetterException(String queue, Ulid messageId) {
        return queues(queue).deadLetterException(queue, messageId);
    }

    @Override
    public int redrive(String queue, RedriveSpec spec) {
        return queues(queue).redrive(queue, spec);
    }

    @Override
    public CompletionStage<Integer> redriveAsync(String queue, RedriveSpec spec) {
        return queues(queue).redriveAsync(queue, spec);
    }

    @Override
    public long purgeDeadLetters(String queue) {
        return queues(queue).purgeDeadLetters(queue);
    }

    @Override
    public StreamStart seek(String queue, String group, StreamPosition from) {
        return queues().seek(queue, group, from);
    }

    @Override
    public StreamPage read(String queue, StreamPosition from, int limit) {
        return queues().read(queue, from, limit);
    }

    @Override
    public StreamPage read(String queue, StreamPosition from, int limit, String pattern) {
        return queues().read(queue, from, limit, pattern);
    }

    @Override
    public boolean deleteGroup(String queue, String group) {
        return queues().deleteGroup(queue, group);
    }
}
