package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.spi.Moment;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.pubsub.spi.TopicCollector;
import io.mpreg.engine.queue.spi.ConsumerSharing;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.SubscriptionLimits;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues.Retries;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A persistent name of the node itself, with its one consumer. Its queue exists while it has
 * patterns.
 *
 * <p>The definition names the node that uses it. Only that node removes patterns, so a leader that
 * has been replaced, and does not know it yet, removes none that its successor relies on.
 *
 * <p><b>Threads.</b> As {@link TopicCollector} says.
 */
final class InternalName implements TopicCollector {

    private static final Logger LOG = System.getLogger(InternalName.class.getName());
    private static final int CREDIT = 256;

    /**
     * The time in which a displaced leader learns that it is one, before it would displace its
     * successor.
     */
    private static final Duration DISPLACED_PAUSE = Duration.ofSeconds(5);

    private final ExchangeContext shared;
    private final SubscriptionQueues queues;
    private final NameDirectory directory;
    private final PersistentName name;
    private final String queue;
    private final int replicas;

    /** True for the name of the cluster, whose messages are dated by the hybrid clock. */
    private final boolean hybrid;

    private final Listener listener;
    private final CatchUp catchUp;

    /**
     * The stages that have not completed, or have failed, by their messages. The limits of the
     * queue bound them.
     */
    private final Map<Moment, CompletionStage<?>> held = new ConcurrentHashMap<>();

    private volatile @Nullable NodeConsumer consumer;

    /** True while the queue is known not to exist. */
    private volatile boolean absent;

    /** The monotonic time at which another consumer has last taken the queue. */
    private volatile @Nullable Long displacedAt;

    private volatile boolean closed;

    InternalName(
            ExchangeContext shared,
            SubscriptionQueues queues,
            NameDirectory directory,
            PersistentName name,
            int replicas,
            Listener listener) {
        this.shared = shared;
        this.queues = queues;
        this.directory = directory;
        this.name = name;
        this.queue = name.queue();
        this.replicas = replicas;
        this.hybrid = name.name().equals(QueueSubscription.OF_CLUSTER);
        this.listener = listener;
        this.catchUp =
                new CatchUp(
                        shared.ulids,
                        new Scheduler(shared.platform.workers(), shared.platform, shared::isClosed),
                        this::mark);
    }

    @Override
    public List<TopicPattern> inherited() {
        return queues.find(queue).map(InternalName::patterns).orElse(List.of());
    }

    @Override
    public Coverage collect(List<TopicPattern> wanted, Set<TopicPattern> unwanted, boolean urgent) {
        shared.checkOpen();
        absent = false;
        Long displaced = displacedAt;
        if (displaced != null
                && shared.platform.clock().nanos() - displaced < DISPLACED_PAUSE.toNanos()) {
            throw unavailable("another node has just taken it");
        }
        // The deliveries do not wait for the registry, which takes seconds after a crash.
        boolean current = queues.isCurrent();
        if (current ? queues.find(queue).isPresent() : queues.isServed(queue)) {
            attach();
        }
        if (!current && !urgent) {
            throw unavailable("this node is not current");
        }
        if (wanted.isEmpty() && (queues.find(queue).isEmpty() || deleteIfUnwanted(unwanted))) {
            absent = true;
            return new Coverage(List.of(), CompletableFuture.completedFuture(true));
        }
        if (!wanted.isEmpty()) {
            // For a queue that exists, this waits until all nodes have the definition that this one
            // has.
            queues.create(
                    queue,
                    definition(wanted, NameAttachments.internalLimits(shared.settings)),
                    replicas);
        }
        queues.change(queue, present -> changed(present, wanted, unwanted));
        attach();
        return new Coverage(
                queues.find(queue)
                        .map(InternalName::patterns)
                        .orElseThrow(() -> unavailable("it has just been deleted")),
                shared.router
                        .otherClusters()
                        .map(clusters -> clusters.announce(wanted))
                        .orElseGet(() -> CompletableFuture.completedFuture(null)));
    }

    private MpregException unavailable(String why) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "queue '" + queue + "' cannot collect awaited events now: " + why + "; try again",
                Map.of("queue", queue));
    }

    private QueueSubscription definition(List<TopicPattern> patterns, SubscriptionLimits limits) {
        return new QueueSubscription(
                name.owner(),
                name.name(),
                patterns.stream().map(TopicPattern::value).distinct().sorted().toList(),
                Map.of(),
                "",
                SlowConsumerPolicy.DROP_OLDEST,
                Optional.empty(),
                shared.node.node(),
                limits);
    }

    private static List<TopicPattern> patterns(QueueSubscription of) {
        return of.patterns().stream().map(TopicPattern::of).toList();
    }

    private QueueSubscription changed(
            QueueSubscription present, List<TopicPattern> wanted, Set<TopicPattern> unwanted) {
        List<TopicPattern> all = new ArrayList<>(wanted);
        remaining(present, unwanted)
                .filter(other -> wanted.stream().noneMatch(one -> PatternSet.includes(one, other)))
                .forEach(all::add);
        return all.isEmpty() ? present : definition(all, present.limits());
    }

    private Stream<TopicPattern> remaining(QueueSubscription present, Set<TopicPattern> unwanted) {
        boolean own = present.node().equals(shared.node.node());
        return patterns(present).stream().filter(pattern -> !(own && unwanted.contains(pattern)));
    }

    private boolean deleteIfUnwanted(Set<TopicPattern> unwanted) {
        if (!held.isEmpty()
                || queues.find(queue)
                        .flatMap(present -> remaining(present, unwanted).findAny())
                        .isPresent()) {
            return false;
        }
        detach();
        queues.delete(queue);
        return true;
    }

    private void attach() {
        if (consumer != null) {
            return;
        }
        Feed feed = new Feed();
        NodeConsumer attached =
                queues.attach(queue, name.name(), ConsumerSharing.SOLE, Retries.ORDINARY, feed);
        consumer = attached;
        feed.from.complete(attached);
        attached.ended().whenComplete((none, failure) -> ended(attached, failure));
        attached.request(CREDIT);
    }

    private void ended(NodeConsumer attached, @Nullable Throwable failure) {
        if (attached.equals(consumer)) {
            if (failure != null && ErrorCodec.typed(failure).code() == ErrorCode.CONFLICT) {
                displacedAt = shared.platform.clock().nanos();
            }
            consumer = null;
            listener.interrupted();
        }
    }

    private void detach() {
        NodeConsumer attached = consumer;
        consumer = null;
        if (attached != null) {
            attached.end(ConsumerEnd.LOST);
        }
    }

    @Override
    public CompletableFuture<?> caughtUp() {
        return catchUp.ask();
    }

    private CatchUp.Attempt mark(Ulid marker) {
        NameReceiver receiver = directory.find(queue).orElse(null);
        if (receiver == null
                || consumer == null
                || shared.isClosed()
                || queues.hasPartToMerge(queue)) {
            return absent ? CatchUp.Attempt.NEEDLESS : CatchUp.Attempt.LATER;
        }
        var unused = receiver.line.add(directory.internal.marker(marker));
        return CatchUp.Attempt.SENT;
    }

    @Override
    public void close() {
        closed = true;
        catchUp.close();
        detach();
    }

    /**
     * The listener of one consumer. Its credit does not wait for stages, so a slow one holds up no
     * other message.
     */
    private final class Feed implements DeliverySink<NodeDelivery> {
        final CompletableFuture<NodeConsumer> from = new CompletableFuture<>();
        private final AtomicLong received = new AtomicLong();

        @Override
        public void onDelivery(NodeDelivery delivery) {
            if (closed) {
                return;
            }
            // A message whose acknowledgement fails comes again.
            take(delivery).thenRun(delivery::ack);
            if (received.incrementAndGet() % (CREDIT / 2) == 0) {
                from.join().request(CREDIT / 2);
            }
        }

        private CompletionStage<?> take(NodeDelivery delivery) {
            try {
                Optional<Collected> message = directory.internal.read(delivery, hybrid);
                if (message.isEmpty()) {
                    catchUp.arrived(delivery.messageId());
                }
                CompletionStage<?> stage = message.map(this::stage).orElse(null);
                if (stage == null) {
                    return CompletableFuture.completedFuture(true);
                }
                delivery.unload();
                return stage;
            } catch (RuntimeException e) {
                if (shared.events.warnings.allows()) {
                    LOG.log(
                            Logger.Level.WARNING,
                            "a message of queue '" + queue + "' cannot be handled, and stays there",
                            LogText.of(e));
                }
                return CompletableFuture.failedFuture(e);
            }
        }

        /* The queue's next node repeats a message, which the listener may not want a second time. */
        private @Nullable CompletionStage<?> stage(Collected message) {
            CompletionStage<?> earlier = held.get(message.moment());
            if (earlier != null) {
                return earlier;
            }
            CompletionStage<?> stage = listener.take(message);
            if (stage != null) {
                held.put(message.moment(), stage);
                stage.thenRun(() -> held.remove(message.moment()));
            }
            return stage;
        }
    }
}
