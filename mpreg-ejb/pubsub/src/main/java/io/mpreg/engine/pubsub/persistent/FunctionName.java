package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Priority;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.spi.FunctionQueue;
import io.mpreg.engine.queue.spi.ConsumerSharing;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.FunctionTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.SubscriptionLimits;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues.Retries;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A function's queue as a persistent name. Unlike a subscriber's, it takes guaranteed publications
 * only, and serves its consumers in parallel, by priority and ordering key.
 *
 * <p><b>Threads.</b> As {@link FunctionQueue} says.
 */
record FunctionName(
        ExchangeContext shared,
        SubscriptionQueues queues,
        PersistentName name,
        FunctionQueue.Limits limits)
        implements FunctionQueue {

    private static final List<Priority> URGENT_FIRST = List.of(Priority.values());

    /** Returns a publication as the queue of a function gets it. */
    static SubscriptionQueues.Entry entry(UnifiedMessage message, String node) {
        return QueuedPublication.ordered(
                message.with(message.payload(), message.headers().without(RESULT)),
                node,
                CopyOptions.in(message.headers()).orderingKey(),
                QueueSubscription.LIVE - URGENT_FIRST.indexOf(message.priority()));
    }

    @Override
    public String queue() {
        return name.queue();
    }

    @Override
    public List<String> patterns() {
        return queues.find(name.queue()).stream()
                .flatMap(one -> one.patterns().stream())
                .filter(pattern -> !pattern.equals(NO_TOPIC))
                .toList();
    }

    @Override
    public boolean exists() {
        return queues.find(name.queue()).isPresent();
    }

    @Override
    public boolean isCurrent() {
        return queues.isCurrent();
    }

    @Override
    public void bind(List<String> patterns, Optional<String> resultTopic) {
        shared.checkOpen();
        if (!exists()) {
            queues.awaitDefinition(name.queue());
            queues.create(
                    name.queue(),
                    definition(patterns.stream(), resultTopic, of(limits), limits.perUser()),
                    1);
            NameUpkeep.hasExpired(queues, name.queue(), true);
        }
        queues.change(
                name.queue(),
                present ->
                        definition(
                                Stream.concat(
                                        patterns.stream(),
                                        present.patterns().stream().filter(this::mayBeInUse)),
                                resultTopic,
                                present.limits(),
                                present.function().orElseThrow().perUser()));
        if (queues.isServed(name.queue())) {
            queues.change(name.queue(), present -> limited(present, limits));
        }
    }

    @Override
    public Optional<String> resultTopic() {
        return queues.find(name.queue())
                .flatMap(QueueSubscription::function)
                .flatMap(FunctionTerms::resultTopic);
    }

    @Override
    public boolean mayBeSubscribed() {
        return !queues.areAllPresent()
                || queues.find(name.queue()).stream()
                        .flatMap(one -> one.patterns().stream())
                        .anyMatch(this::mayBeInUse);
    }

    /* The providers of all nodes subscribe to their patterns as one group, for plain publications. */
    private boolean mayBeInUse(String pattern) {
        String group = Permissions.functionGroup(name.name());
        return !queues.isCurrent()
                || TopicPattern.of(pattern).examples().stream()
                        .allMatch(topic -> reaches(topic, group));
    }

    private boolean reaches(TopicName topic, String group) {
        return shared.router.matching(topic).stream()
                .anyMatch(interest -> !interest.isOnEveryNode() && interest.id().equals(group));
    }

    private QueueSubscription definition(
            Stream<String> patterns,
            Optional<String> resultTopic,
            SubscriptionLimits limited,
            int perUser) {
        List<String> all = patterns.distinct().sorted().toList();
        return new QueueSubscription(
                name.owner(),
                name.name(),
                all.isEmpty() ? List.of(NO_TOPIC) : all,
                Map.of(),
                "",
                SlowConsumerPolicy.DROP_OLDEST,
                Optional.empty(),
                "",
                limited,
                Optional.of(new FunctionTerms(resultTopic, perUser)));
    }

    /** Returns the definition of a function's queue with other limits. */
    static QueueSubscription limited(QueueSubscription present, FunctionQueue.Limits limits) {
        return present.with(of(limits))
                .with(
                        new FunctionTerms(
                                present.function().orElseThrow().resultTopic(), limits.perUser()));
    }

    private static SubscriptionLimits of(FunctionQueue.Limits limits) {
        return new SubscriptionLimits(
                limits.messages(), limits.bytes(), 0, 0, Durability.DISK, limits.dedupeWindow());
    }

    @Override
    public NodeConsumer attach(String id, boolean longRetries, Listener listener) {
        return queues.attach(
                name.queue(),
                id,
                ConsumerSharing.SHARED,
                Retries.of(longRetries, false),
                delivery -> pass(delivery, listener));
    }

    private void pass(NodeDelivery delivery, Listener listener) {
        Headers headers = delivery.headers();
        UnifiedMessage message =
                QueuedPublication.message(
                        shared,
                        delivery.messageId(),
                        new MessageContent(
                                delivery.topic(), headers.without(RESULT), delivery.payload()));
        if (headers.get(RESULT).isPresent()) {
            listener.onResult(message, delivery);
        } else {
            listener.onCall(message, delivery);
        }
    }

    @Override
    public CompletableFuture<?> add(UnifiedMessage call) {
        return queues.send(
                name.queue(), entry(call, shared.node.node()), SubscriptionQueues.WhenFull.EXCEED);
    }

    @Override
    public CompletableFuture<?> keep(UnifiedMessage result) {
        MessageContent content =
                QueuedPublication.entry(
                                result.with(
                                        result.payload(), result.headers().with(RESULT, "true")),
                                shared.node.node(),
                                null,
                                QueueSubscription.LIVE)
                        .content();
        // A key of its own, because a result need not wait for later calls.
        Optional<String> key =
                CopyOptions.in(result.headers())
                        .orderingKey()
                        .map(own -> RESULT + ' ' + own.hashCode());
        // Not EXACTLY_ONCE, because the publication of the result may call this function again.
        return queues.send(
                name.queue(),
                new SubscriptionQueues.Entry(
                        result.id(),
                        content,
                        new DeliveryTerms(
                                        Guarantee.AT_LEAST_ONCE,
                                        QueueSubscription.LIVE,
                                        0,
                                        DeliveryTerms.NEVER,
                                        key,
                                        Optional.empty(),
                                        1)
                                .canonical()),
                SubscriptionQueues.WhenFull.EXCEED);
    }
}
