package io.mpreg.engine.queue;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.RoutedReceipt;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.cluster.ClusterQueues;
import io.mpreg.engine.queue.live.Completions;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueEditor;
import io.mpreg.engine.queue.live.SendTerms;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.topic.TopicPattern;
import java.lang.System.Logger;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The queue API for one client of this node. Consumer ids are scoped to the client.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
sealed class LocalQueues implements NodeQueueClient permits ClusterQueueClient {

    private static final Logger LOG = System.getLogger(LocalQueues.class.getName());
    private static final int TIDY_EVERY = 64;

    final QueueEngine engine;
    private final QueueContext shared;
    private final TopicSender topicSending;
    final ClientContext context;
    private final Permissions permissions;
    final ClientSends sends;
    final Completions completions;
    private final Map<String, LocalConsumer> consumers = new ConcurrentHashMap<>();

    /** Creates a client. Its sends may create a missing queue only if {@code autoCreate} is set. */
    LocalQueues(
            QueueEngine engine,
            QueueContext shared,
            TopicSender topicSending,
            ClientContext context,
            boolean autoCreate) {
        this.engine = engine;
        this.shared = shared;
        this.topicSending = topicSending;
        this.context = context;
        this.permissions = context.permissions();
        this.completions = new Completions(context.callbacks(), shared.batches);
        this.sends =
                new ClientSends(engine, shared, topicSending, context, completions, autoCreate);
    }

    /** Creates another client for the same caller. */
    LocalQueues(LocalQueues like) {
        this(like.engine, like.shared, like.topicSending, like.context, like.sends.creates());
    }

    @Override
    public boolean create(QueueSpec spec) {
        admit(spec.name());
        if (!permissions.usesQueue(spec.name())) {
            permissions.authorize(Action.ADMINISTER, spec.name());
        }
        if (engine.create(spec, permissions)) {
            engine.announce(context.caller());
            return true;
        }
        // A remote client learns of the differences itself.
        if (context.caller().origin() != Caller.Origin.REMOTE) {
            warn(spec);
        }
        return false;
    }

    @Override
    public QueueSettings configure(QueueSpec spec) {
        admit(spec.name());
        return edit(spec.name()).configure(spec);
    }

    private void warn(QueueSpec spec) {
        ClusterQueues members = engine.clusterOf(spec.name());
        Optional<QueueSettings> known =
                members == null
                        ? Optional.ofNullable(engine.find(spec.name())).map(LiveQueue::settings)
                        : Optional.ofNullable(members.context.definitions().find(spec.name()))
                                .map(queue -> queue.definition().settings());
        Map<String, QueueSpec.Difference> other = known.map(spec::differences).orElse(Map.of());
        if (!other.isEmpty()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "queue ''{0}'' exists, with other settings than asked for: {1}; QueueClient.configure changes them",
                    spec.name(),
                    other);
        }
    }

    @Override
    public boolean delete(String queue) {
        QueueArguments.check(queue);
        return editor(queue).map(QueueEditor::delete).orElse(false);
    }

    @Override
    public long purge(String queue) {
        return new DeadLetterAdmin(engine, own(queue)).purge(QueueState::purge);
    }

    @Override
    public void pause(String queue) {
        own(queue).pause(true);
    }

    @Override
    public void resume(String queue) {
        own(queue).pause(false);
    }

    @Override
    public List<String> list() {
        permissions.authorize(Action.MONITOR, "queue.list");
        return engine.names().stream().filter(permissions::seesQueue).toList();
    }

    @Override
    public Optional<QueueInfo> info(String queue) {
        if (!permissions.seesQueue(queue)) {
            permissions.authorize(Action.BROWSE, queue);
        }
        return Optional.ofNullable(engine.find(queue))
                .map(
                        found ->
                                new QueueInspector(found)
                                        .info(
                                                Optional.ofNullable(engine.cluster())
                                                        .map(
                                                                members ->
                                                                        members.context
                                                                                .cluster()
                                                                                .self()
                                                                                .node())));
    }

    @Override
    public void bind(QueueBinding binding) {
        binding.patterns().stream()
                .map(TopicPattern::of)
                .forEach(permissions::authorizeSubscription);
        // Every subscriber of a topic queue repeats its binding, which needs no ownership.
        admit(binding.queue());
        boolean changes =
                engine.editor(binding.queue())
                        .filter(
                                known ->
                                        permissions.usesQueue(binding.queue())
                                                && known.has(binding))
                        .orElseGet(() -> edit(binding.queue()))
                        .bind(binding);
        if (engine.clusterOf(binding.queue()) == null) {
            shared.router.awaitAnnounced();
        }
        if (changes) {
            engine.announce(context.caller());
            shared.events.bound(binding, context.caller());
        }
    }

    @Override
    public int unbind(String queue, List<String> patterns) {
        List<String> removed = edit(queue).unbind(patterns.stream().map(TopicPattern::of).toList());
        if (!removed.isEmpty()) {

            shared.events.unbound(queue, removed, context.caller());
        }
        return removed.size();
    }

    @Override
    public SendReceipt send(String queue, QueueMessage message) {
        return sends.send(queue, message);
    }

    @Override
    public CompletionStage<SendReceipt> sendAsync(String queue, QueueMessage message) {
        return sends.sendAsync(queue, message);
    }

    @Override
    public RoutedReceipt sendVia(String topic, @Nullable Object payload) {
        return sendVia(topic, QueueMessage.of(payload), engine.strategy());
    }

    @Override
    public RoutedReceipt sendVia(String topic, QueueMessage message, SendStrategy strategy) {
        return sends.sendVia(topic, message, strategy);
    }

    @Override
    public CompletionStage<RoutedReceipt> sendViaAsync(
            String topic, QueueMessage message, SendStrategy strategy) {
        return sends.sendViaAsync(topic, message, strategy);
    }

    @Override
    public <T> Consumer consume(ConsumerSpec spec, Type type, DeliveryListener<T> listener) {
        @SuppressWarnings({"unchecked", "rawtypes"}) // The codec returns the requested type.
        DeliveryListener<Object> any = (DeliveryListener) listener;
        return attach(spec, type, any::onDelivery);
    }

    @Override
    public NodeConsumer attach(ConsumerSpec spec, DeliverySink<NodeDelivery> listener) {
        return attach(spec, Payload.class, listener);
    }

    private NodeConsumer attach(ConsumerSpec spec, Type type, DeliverySink<NodeDelivery> listener) {
        if (spec.prefetch() < 0) {
            throw MpregRequestException.field(
                    "prefetch", "it must not be negative, was " + spec.prefetch());
        }
        SendTerms.text("consumer", spec.id().orElse("-"));
        spec.group()
                .filter(name -> !name.isEmpty())
                .ifPresent(name -> SendTerms.text("group", name));
        admit(spec.queue());
        permissions.authorizeRead(Action.CONSUME, spec.queue());
        return attach(
                spec, spec.id().orElseGet(() -> shared.ulids.next().toString()), type, listener);
    }

    /** Starts a consumer that has passed the checks, in the place of one with the same id. */
    NodeConsumer attach(
            ConsumerSpec spec, String id, Type type, DeliverySink<NodeDelivery> listener) {
        LiveQueue queue = engine.get(spec.queue());
        LocalConsumer replaced = consumers.get(id);
        if (replaced != null) {
            // A refused request must leave the working consumer alone.
            queue.run(
                    s ->
                            s.groups()
                                    .admitReplacement(
                                            spec.group().orElse(""), spec.exclusive(), replaced));
        }
        end(consumers.remove(id));

        LocalConsumer consumer =
                queue.attach(
                        spec, id, new LocalConsumer.Client(context, completions), type, listener);
        end(consumers.put(id, consumer));
        if (consumers.size() % TIDY_EVERY == 0) {
            consumers.values().removeIf(LocalConsumer::isGone);
        }
        return consumer;
    }

    @Override
    public List<WaitingMessage> browse(String queue, int limit) {
        return new QueueInspector(readable(queue)).browse(atLeastOne(limit));
    }

    @Override
    public Optional<String> browse(QueuePage page, Predicate<WaitingMessage> sink) {
        return new QueueInspector(readable(page.queue()))
                .browse(atLeastOne(page.limit()), BrowsePosition.of(page.after()), sink)
                .map(BrowsePosition::cursor);
    }

    @Override
    public Optional<String> deadLetters(
            QueuePage page, Collection<Ulid> ids, Predicate<DeadLetter> sink) {
        long after = page.after().map(BrowsePosition::number).orElse(-1L);
        return new DeadLetterAdmin(engine, readable(page.queue()))
                .list(new HashSet<>(ids), atLeastOne(page.limit()), after, sink)
                .map(String::valueOf);
    }

    @Override
    public List<DeadLetter> deadLetters(String queue, int limit) {
        return new DeadLetterAdmin(engine, readable(queue)).list(atLeastOne(limit));
    }

    @Override
    public Optional<DeadLetter> deadLetter(String queue, Ulid messageId) {
        return new DeadLetterAdmin(engine, readable(queue)).find(messageId);
    }

    @Override
    public int redrive(String queue, RedriveSpec spec) {
        Redrive redriving = redriving(queue, spec);
        return StoreWait.await(redriving.begin(), redriving.timeoutMs());
    }

    @Override
    public CompletionStage<Integer> redriveAsync(String queue, RedriveSpec spec) {
        try {
            return completions.forApplication(redriving(queue, spec).begin());
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private Redrive redriving(String queue, RedriveSpec spec) {
        return redriving(queue, spec, any -> true);
    }

    Redrive redriving(String queue, RedriveSpec spec, Predicate<DeadLetterCause> causes) {
        if (spec.to().isPresent()) {
            // The letters become readable in the other queue.
            sends.authorizeSend(spec.to().get());
            permissions.authorizeRead(Action.BROWSE, queue);
        }
        return new DeadLetterAdmin(engine, own(queue)).redrive(spec, causes);
    }

    @Override
    public long purgeDeadLetters(String queue) {
        return new DeadLetterAdmin(engine, own(queue)).purge(QueueState::purgeDead);
    }

    private void admit(String queue) {
        context.gate().admitQueue(context.caller(), queue);
    }

    /** Returns a queue after checking that this client may change it and consume from it. */
    LiveQueue own(String queue) {
        authorizeChange(queue, engine.maker(queue));
        return engine.get(queue);
    }

    private QueueEditor edit(String queue) {
        return editor(queue)
                .orElseThrow(
                        () -> {
                            QueueArguments.check(queue);
                            return MpregRequestException.notFound("queue", queue);
                        });
    }

    private Optional<QueueEditor> editor(String queue) {
        Optional<QueueEditor> known = engine.editor(queue);
        authorizeChange(queue, known.map(QueueEditor::maker).orElse(""));
        return known;
    }

    private void authorizeChange(String queue, String maker) {
        if (queue.startsWith(QueueExport.LINK_QUEUES)) {
            // Operators may pause, purge, redrive and delete these queues of the node.
            permissions.authorize(Action.ADMINISTER, queue);
            return;
        }
        admit(queue);
        permissions.authorizeOwned(Action.ADMINISTER, queue, maker, permissions.usesQueue(queue));
    }

    LiveQueue readable(String queue) {
        permissions.authorizeRead(Action.BROWSE, queue);
        return engine.get(queue);
    }

    private static int atLeastOne(int limit) {
        if (limit < 1) {
            throw MpregRequestException.field("limit", "it must be at least 1, was " + limit);
        }
        return limit;
    }

    private static void end(@Nullable LocalConsumer consumer) {
        if (consumer != null) {
            consumer.end(ConsumerEnd.LOST);
        }
    }
}
