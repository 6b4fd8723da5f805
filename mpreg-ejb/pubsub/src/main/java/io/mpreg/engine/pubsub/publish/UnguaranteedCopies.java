package io.mpreg.engine.pubsub.publish;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.topic.Publication;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * The copies of publications without a guarantee, for the queues whose binding takes all. The
 * publisher does not wait for their outcome, so a queue that refuses a copy misses it.
 *
 * <p><b>Threads.</b> Thread-safe. A publisher's own thread sends its copies, which keeps their
 * order.
 */
public final class UnguaranteedCopies {
    private static final Logger LOG = System.getLogger(UnguaranteedCopies.class.getName());

    /** The number of queues that have a count of their own; those that have missed last stay. */
    private static final int MAX_COUNTED = 1_000;

    private final ExchangeContext shared;
    private final Optional<QueueClient> queues;
    private final BypassedQueues bypassed;
    private final LongAdder missed = new LongAdder();

    /** Guarded by this. */
    private final Map<String, Long> missedByQueue = RecentMap.lastUsed(MAX_COUNTED);

    /**
     * Creates the sender of copies.
     *
     * @param queues the node's own client; empty if the node has no queues
     */
    public UnguaranteedCopies(ExchangeContext shared, Optional<QueueClient> queues) {
        this.shared = shared;
        this.queues = queues;
        this.bypassed = new BypassedQueues(shared);
    }

    /** Sends the copies of a message as soon as the caller has released the sequencer lock. */
    void send(Permissions publisher, Publication given, UnifiedMessage message) {
        bypassed.published(message);
        if (shared.router.hasBindingsForAll()) {
            shared.sequencer.defer(() -> sendNow(publisher, given, message));
        }
    }

    private void sendNow(Permissions publisher, Publication given, UnifiedMessage message) {
        if (queues.isEmpty()
                || message.targetCluster()
                        .filter(name -> !name.equals(shared.node.cluster()))
                        .isPresent()) {
            return;
        }
        Map<String, Guarantee> bound = new LinkedHashMap<>();
        for (Target target : shared.router.route(message.withKind(MessageKind.QUEUE)).targets()) {
            Interest binding = target.interest();
            Optional<Guarantee> chosen = binding.guaranteeForAll();
            if (chosen.isPresent() && selects(binding, message)) {
                bound.putIfAbsent(binding.id(), chosen.get());
            }
        }
        bound.forEach(
                (queue, guarantee) -> {
                    if (publisher.isDenied(Action.SEND, queue)) {
                        GuaranteedPublisher.recordDenial(publisher, message, queue);
                    } else {
                        Publication published =
                                given.payload(message.payload())
                                        .headers(message.headers())
                                        .guarantee(guarantee);
                        send(queue, published, message.id());
                    }
                });
    }

    /* The options of a message were not checked if the first such binding came after it. */
    private boolean selects(Interest binding, UnifiedMessage message) {
        try {
            return binding.selects(message);
        } catch (MpregRequestException e) {
            missed(binding.id(), e);
            return false;
        }
    }

    /* Other actions of the sequencer follow, so nothing is thrown. */
    private void send(String queue, Publication published, Ulid id) {
        try {
            var unused =
                    queues.orElseThrow()
                            .sendAsync(queue, GuaranteedPublisher.copy(published, id))
                            .whenComplete(
                                    (receipt, failure) -> {
                                        if (failure != null) {
                                            missed(queue, Futures.unwrap(failure));
                                        }
                                    });
        } catch (RuntimeException e) {
            missed(queue, e);
        }
    }

    private void missed(String queue, Throwable reason) {
        boolean temporary = TemporaryQueue.isTemporary(queue);
        if (temporary && ErrorCodec.typed(reason).code() == ErrorCode.NOT_FOUND) {
            return;
        }
        missed.increment();
        synchronized (this) {
            missedByQueue.merge(temporary ? TemporaryQueue.PREFIX + "*" : queue, 1L, Long::sum);
        }
        if (shared.events.warnings.allows()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "queue ''{0}'' misses publications without a guarantee: {1}",
                    queue,
                    LogText.of(reason.getMessage()));
        }
    }

    /** Returns the number of copies that no queue has confirmed. */
    public long missed() {
        return missed.sum();
    }

    /** Reports these numbers by queue. */
    public synchronized void report(MetricSink out) {
        missedByQueue.forEach(
                (queue, count) -> out.value(Metric.QUEUE_MISSED_PUBLICATIONS, count, queue));
    }
}
