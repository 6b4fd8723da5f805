package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.StorageOutcomes;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.client.PublicationProgress;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.TargetIndex;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.QueueKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The copies of a publication for persistent names, before its dispatch: their check for room, and
 * those that a commit writes itself.
 *
 * <p><b>Threads.</b> Thread-safe. Call it without the sequencer lock.
 */
public final class NameCopies {

    /** The longest ordering key of a queue message. */
    private static final int MAX_KEY = 1_000;

    private final ExchangeContext shared;
    private final SubscriptionQueues queues;
    private final NameDirectory directory;

    NameCopies(ExchangeContext shared, SubscriptionQueues queues, NameDirectory directory) {
        this.shared = shared;
        this.queues = queues;
        this.directory = directory;
    }

    private List<Target> candidates(UnifiedMessage message) {
        if (directory.all().isEmpty()) {
            return List.of();
        }
        // Unlike route(), prepare() does not count the message a second time.
        TargetIndex index =
                message.targetCluster().isEmpty()
                        ? shared.router.prepare(message.topic(), message.priority())
                        : shared.router.route(message).index();
        return index.candidates(message.priority(), message.headers());
    }

    /** Returns the names that want a message. */
    public List<NameReceiver> receivers(UnifiedMessage message) {
        List<NameReceiver> names = new ArrayList<>();
        for (Target target : candidates(message)) {
            if (target.interest() instanceof NameReceiver name && name.wants(message)) {
                names.add(name);
            }
        }
        return names;
    }

    /** Records the refusal of each name that is known to be full, and may not miss a message. */
    public void checkRoom(UnifiedMessage message, StorageOutcomes refusals) {
        for (Target target : candidates(message)) {
            if (!(target.interest() instanceof NameReceiver name && name.wants(message))) {
                continue;
            }
            MpregException refusal = refusal(name, message);
            if (refusal != null
                    && !(refusal.code() == ErrorCode.LIMIT_REACHED && directory.mayMiss(name))) {
                refusals.keeping(name.name.name(), CompletableFuture.failedFuture(refusal));
            }
        }
    }

    /**
     * Returns the queues that a commit can write to in its first phase. A name that would miss the
     * message, or make its publisher wait, is left to the second phase, so that a rollback counts
     * no loss.
     */
    public List<String> forCommit(UnifiedMessage message) {
        boolean plain = message.guarantee() == Guarantee.FIRE_AND_FORGET;
        return receivers(message).stream()
                .filter(name -> !(plain && name.terms().onSlow() == SlowConsumerPolicy.BLOCK))
                .filter(
                        name ->
                                !(plain || directory.mayMiss(name))
                                        || refusal(name, message) == null)
                .map(NameReceiver::queue)
                .filter(PublicationProgress::isName)
                .toList();
    }

    private static @Nullable MpregException refusal(NameReceiver name, UnifiedMessage message) {
        try {
            name.checkRoom(message);
            return null;
        } catch (MpregException e) {
            return e;
        }
    }

    /** Returns a committed message as the queue of a name stores it. */
    public QueueMessage copy(String queue, UnifiedMessage message, Optional<Duration> timeToLive) {
        SubscriptionQueues.Entry entry =
                QueueKind.of(queue) == QueueKind.FUNCTION
                        ? FunctionName.entry(message, shared.node.node())
                        : QueuedPublication.entry(
                                message,
                                shared.node.node(),
                                directory
                                        .find(queue)
                                        .map(name -> name.terms().coalesceBy())
                                        .orElse(null),
                                QueueSubscription.LIVE);
        return new QueueMessage(
                        message.payload(),
                        entry.content().topic(),
                        entry.content().headers(),
                        Optional.of(message.id()),
                        entry.terms().guarantee(),
                        entry.terms().priority(),
                        Duration.ZERO,
                        timeToLive,
                        Optional.empty(),
                        entry.terms().orderingKey().filter(key -> key.length() <= MAX_KEY),
                        1,
                        Optional.empty())
                .guarantee(entry.terms().guarantee());
    }

    /** Waits for this node's earlier publications to a name, which a commit must not overtake. */
    public void awaitEarlier(String queue) {
        directory.find(queue).ifPresent(name -> name.line.flush());
    }

    /** Waits for the outcomes of copies, whose write the calling thread may do. */
    public void await(CompletableFuture<?> outcomes) {
        queues.await(outcomes);
    }
}
