package io.mpreg.engine.queue;

import io.mpreg.api.Correlation;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.RoutedReceipt;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.spi.RefusedStage;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.gate.PrincipalHeader;
import io.mpreg.engine.queue.cluster.ClusterQueues;
import io.mpreg.engine.queue.cluster.send.SendOptions;
import io.mpreg.engine.queue.live.Completions;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.ConsumerEnd;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicName;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The queue API for one client of this node. Consumer ids are scoped to the client.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
sealed class LocalQueues implements QueueClient permits ClusterQueueClient {

    private static final Logger LOG = System.getLogger(LocalQueues.class.getName());
    private static final int TIDY_EVERY = 64;

    final QueueEngine engine;
    private final QueueContext shared;
    private final TopicSender topicSending;
    final ClientContext context;
    private final Permissions permissions;
    private final SendOptions options;
    private final @Nullable ExportedSends exported;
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
        this.exported = engine.exported();
        this.options =
                new SendOptions(
                        autoCreate && shared.settings.autoCreate(), context.permissions(), false);
        this.shared = shared;
        this.topicSending = topicSending;
        this.context = context;
        this.permissions = context.permissions();
        this.completions = new Completions(context.callbacks(), shared.batches);
    }

    /** Creates another client for the same caller. */
    LocalQueues(LocalQueues like) {
        this(like.engine, like.shared, like.topicSending, like.context, like.options.creates());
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
        return own(spec.name()).configure(spec);
    }

    private void warn(QueueSpec spec) {
        ClusterQueues members = engine.clusterOf(spec.name());
        Optional<StoredQueue> known =
                members == null
                        ? Optional.ofNullable(engine.find(spec.name())).map(LiveQueue::definition)
                        : members.directory.definition(spec.name());
        // A definition does not tell the number of replicas.
        int replicas = engine.replication().exists(spec.name()) ? spec.replicas().orElse(1) : 1;
        Map<String, QueueSpec.Difference> other =
                known.map(queue -> spec.differences(queue.settings().withReplicas(replicas)))
                        .orElse(Map.of());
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
        authorizeChange(queue);
        return engine.delete(queue);
    }

    @Override
    public long purge(String queue) {
        LiveQueue live = own(queue);
        long purged = live.call(QueueState::purge);
        live.shared().store.awaitReplicas();
        return purged;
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
        LiveQueue known = engine.find(binding.queue());
        LiveQueue queue =
                known != null
                                && permissions.usesQueue(binding.queue())
                                && known.bindings().has(binding)
                        ? known
                        : own(binding.queue());
        boolean changes = !queue.bindings().has(binding);
        queue.bindings().bind(binding);
        queue.save();
        shared.router.awaitAnnounced();
        if (changes) {
            engine.announce(context.caller());
            shared.events.bound(binding, context.caller());
        }
    }

    @Override
    public int unbind(String queue, List<String> patterns) {
        LiveQueue bound = own(queue);
        List<String> removed =
                bound.bindings().unbind(patterns.stream().map(TopicPattern::of).toList());
        if (!removed.isEmpty()) {
            bound.save();
            shared.events.unbound(queue, removed, context.caller());
        }
        return removed.size();
    }

    @Override
    public SendReceipt send(String queue, QueueMessage given) {
        QueueMessage message = withDefaults(given);
        authorizeSend(queue);
        RefusedStage<SendReceipt> refused = refusal(queue, message);
        if (refused != null) {
            throw StoreWait.withCallerTrace(refused.refusal());
        }
        CompletableFuture<SendReceipt> outcome;
        try {
            outcome = begin(queue, message, true);
        } catch (MpregLimitException e) {
            throw StoreWait.withCallerTrace(e);
        }
        return engine.await(outcome);
    }

    @Override
    public CompletionStage<SendReceipt> sendAsync(String queue, QueueMessage given) {
        QueueMessage message = withDefaults(given);
        try {
            authorizeSend(queue);
            RefusedStage<SendReceipt> refused = refusal(queue, message);
            if (refused != null) {
                return refused;
            }
            return completions.forApplication(begin(queue, message, false));
        } catch (MpregException e) {
            return new RefusedStage<>(e);
        }
    }

    @Override
    public RoutedReceipt sendVia(String topic, @Nullable Object payload) {
        return sendVia(topic, QueueMessage.of(payload), engine.strategy());
    }

    @Override
    public RoutedReceipt sendVia(String topic, QueueMessage message, SendStrategy strategy) {
        topicSending.awaitBindings(topic);
        CompletableFuture<RoutedReceipt> outcome = route(topic, message, strategy);
        if (!outcome.isDone()) {
            shared.store.drive();
        }
        return engine.await(outcome);
    }

    @Override
    public CompletionStage<RoutedReceipt> sendViaAsync(
            String topic, QueueMessage message, SendStrategy strategy) {
        try {
            return completions.forApplication(route(topic, message, strategy));
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public <T> Consumer consume(ConsumerSpec spec, Type type, DeliveryListener<T> listener) {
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
        @SuppressWarnings({"unchecked", "rawtypes"}) // The codec returns the requested type.
        DeliveryListener<Object> any = (DeliveryListener) listener;
        return attach(spec, spec.id().orElseGet(() -> shared.ulids.next().toString()), type, any);
    }

    /** Starts a consumer that has passed the checks, in the place of one with the same id. */
    Consumer attach(ConsumerSpec spec, String id, Type type, DeliveryListener<Object> listener) {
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

    /** Lists a page of waiting messages and returns the next cursor. */
    Optional<String> browse(QueuePages.Page page, Predicate<WaitingMessage> sink) {
        return new QueueInspector(readable(page.queue()))
                .browse(atLeastOne(page.limit()), BrowsePosition.of(page.after()), sink)
                .map(BrowsePosition::cursor);
    }

    /** Lists a page of dead letters and returns the next cursor. */
    Optional<String> deadLetters(
            QueuePages.Page page, Collection<Ulid> ids, Predicate<DeadLetter> sink) {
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
            authorizeSend(spec.to().get());
            permissions.authorizeRead(Action.BROWSE, queue);
        }
        return new DeadLetterAdmin(engine, own(queue)).redrive(spec, causes);
    }

    @Override
    public long purgeDeadLetters(String queue) {
        LiveQueue live = own(queue);
        long purged = new DeadLetterAdmin(engine, live).purge();
        live.shared().store.awaitReplicas();
        return purged;
    }

    private void admit(String queue) {
        context.gate().admitQueue(context.caller(), queue);
    }

    /** Returns a queue after checking that this client may change it and consume from it. */
    LiveQueue own(String queue) {
        authorizeChange(queue);
        return engine.get(queue);
    }

    private void authorizeChange(String queue) {
        if (queue.startsWith(QueueExport.LINK_QUEUES)) {
            // Operators may pause, purge, redrive and delete these queues of the node.
            permissions.authorize(Action.ADMINISTER, queue);
            return;
        }
        admit(queue);
        LiveQueue known = engine.find(queue);
        permissions.authorizeOwned(
                Action.ADMINISTER,
                queue,
                known == null ? "" : known.owner(),
                permissions.usesQueue(queue));
    }

    private void authorizeSend(String queue) {
        admit(queue);
        permissions.authorize(Action.SEND, queue);
    }

    LiveQueue readable(String queue) {
        permissions.authorizeRead(Action.BROWSE, queue);
        return engine.get(queue);
    }

    private @Nullable RefusedStage<SendReceipt> refusal(String name, QueueMessage message) {
        LiveQueue known = engine.find(name);
        return known == null
                        || known.isLeaving()
                        || (exported != null
                                && message.headers().get(UnifiedMessage.TARGET_CLUSTER).isPresent())
                ? null
                : known.writer().refusal(message.guarantee());
    }

    /*
     * Starts a send that has passed the gate and the early capacity check.
     */
    private CompletableFuture<SendReceipt> begin(String name, QueueMessage message, boolean drive) {
        DeliveryTerms terms = SendTerms.of(message, shared);
        QueueSend send =
                new QueueSend(
                        id(message),
                        content(message.topic(), message),
                        terms,
                        message.timeToLive().isPresent());
        String destination = destination(name, message);
        if (exported != null && !destination.equals(name)) {
            return exported.send(
                    destination,
                    name,
                    Optional.empty(),
                    message.messageId(send.id()),
                    send.content());
        }
        return engine.send(
                name,
                send,
                message.park() ? new SendOptions(options.creates(), permissions, true) : options,
                drive);
    }

    /* The node's own messages do not depend on a default that is meant for applications. */
    private QueueMessage withDefaults(QueueMessage message) {
        if (context.caller().origin() == Caller.Origin.NODE) {
            return message;
        }
        QueueMessage complete = shared.settings.sends().applyTo(message);
        return exported == null ? complete : exported.port().arriving(context.caller(), complete);
    }

    /* Returns the queue itself, or the link queue for its cluster. */
    private String destination(String queue, QueueMessage message) {
        return exported == null ? queue : exported.destination(context.caller(), queue, message);
    }

    private CompletableFuture<RoutedReceipt> route(
            String topic, QueueMessage message, SendStrategy strategy) {
        permissions.authorize(Action.SEND, topic);
        DeliveryTerms terms = SendTerms.of(withDefaults(message), shared);
        MessageContent content = content(Optional.of(topic), message);
        Ulid id = id(message);
        return exported == null
                ? routeHere(topic, message, strategy, terms, content, id)
                : exported.route(
                        context.caller(),
                        strategy,
                        message.messageId(id),
                        content,
                        () -> routeHere(topic, message, strategy, terms, content, id));
    }

    private CompletableFuture<RoutedReceipt> routeHere(
            String topic,
            QueueMessage message,
            SendStrategy strategy,
            DeliveryTerms terms,
            MessageContent content,
            Ulid id) {
        boolean ownLife = message.timeToLive().isPresent();
        return topicSending.send(
                TopicName.of(topic),
                strategy,
                content,
                id,
                (queue, guarantee) -> {
                    permissions.authorizeUnlessDenied(Action.SEND, queue);
                    DeliveryTerms bound =
                            guarantee.isEmpty() || message.guaranteeSet()
                                    ? terms
                                    : SendTerms.of(message.guarantee(guarantee.get()), shared);
                    return engine.send(
                            queue,
                            new QueueSend(id, content, bound, ownLife),
                            message.park() ? SendOptions.PARKED : SendOptions.PLAIN,
                            false);
                });
    }

    /**
     * Makes the checks of a send, creates the queue if the send would, and returns its name or that
     * of a link queue.
     */
    String checkSend(String queue, QueueMessage message) {
        authorizeSend(queue);
        SendTerms.of(message, shared);
        content(message.topic(), message);
        String destination = destination(queue, message);
        engine.require(destination, permissions);
        return destination;
    }

    /** Makes the checks of a send on the message's topic, and returns the chosen queues. */
    List<String> checkSendVia(QueueMessage message, SendStrategy strategy) {
        String topic = message.topic().orElseThrow();
        permissions.authorize(Action.SEND, topic);
        SendTerms.of(message, shared);
        MessageContent content = content(message.topic(), message);
        Supplier<List<String>> here =
                () ->
                        topicSending.choose(
                                TopicName.of(topic), strategy, content, id(message), permissions);
        return exported == null
                ? here.get()
                : exported.choose(context.caller(), strategy, content, here);
    }

    private Ulid id(QueueMessage message) {
        return message.messageId().orElseGet(shared.ulids::next);
    }

    private MessageContent content(Optional<String> topic, QueueMessage message) {
        if (topic.isPresent()) {
            context.gate().admitPublish(context.caller(), TopicName.of(topic.get()));
            // Consumers take the topic for the message's origin, also after a direct send.
            permissions.authorizeUnlessDenied(Action.SEND, topic.get());
        }
        Headers headers =
                PrincipalHeader.ofLocal(context.caller(), Correlation.onto(message.headers()));
        context.gate().admitHeaders(context.caller(), headers);
        return new MessageContent(topic, headers, context.encode(message.payload()));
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
