package io.mpreg.engine.rpc.trigger;

import io.mpreg.api.MpregException;
import io.mpreg.engine.pubsub.spi.FunctionQueue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the queue of a function bound to one provider's topics, and that provider attached to it.
 * An operator may delete the queue, and other providers change its topics.
 *
 * <p><b>Threads.</b> Thread-safe. One round runs at a time, on a worker.
 */
final class QueueAttachment {
    private static final Duration REVIEW = Duration.ofSeconds(5);
    private static final Duration RETRY = Duration.ofMillis(250);

    /**
     * The time for which the topics of a function outlast their providers, beside one without
     * topics.
     */
    private static final Duration REDEPLOYMENT = Duration.ofMinutes(5);

    private final TopicTriggers triggers;
    private final TriggerCall call;
    private final boolean retries;
    private final List<String> patterns;

    private volatile @Nullable FunctionConsumer consumer;
    private volatile boolean closed;

    // Used by one round at a time.
    private @Nullable Long subscribedAt;

    QueueAttachment(TopicTriggers triggers, TriggerCall call, boolean retries) {
        this.triggers = triggers;
        this.call = call;
        this.retries = retries;
        this.patterns = TopicTriggers.storedPatterns(call.descriptor.spec());
    }

    /** Runs a round now, and further ones until the provider leaves. */
    void round() {
        if (closed || triggers.requests.isClosed()) {
            return;
        }
        try {
            triggers.queue(call.descriptor.name()).ifPresent(this::keep);
        } catch (MpregException e) {
            triggers.warnOfNoQueue(call.descriptor.name(), e);
        } finally {
            triggers.workers.upkeep(
                    isAttached() || patterns.isEmpty() ? REVIEW : RETRY, this::round);
        }
    }

    private boolean isAttached() {
        FunctionConsumer present = consumer;
        return present != null && !present.hasEnded();
    }

    private void keep(FunctionQueue queue) {
        QueueShare share = triggers.share(queue, call.descriptor.spec(), call.provider.caller());
        Optional<MpregException> conflict = share.conflict();
        if (conflict.isPresent()) {
            detach();
            if (!patterns.isEmpty()) {
                triggers.warnOfNoQueue(call.descriptor.name(), conflict.get());
            }
            return;
        }
        if (queue.exists()) {
            attach(queue);
        }
        // A provider without topics only ends the former ones, and works off their calls.
        boolean binds = queue.exists() ? queue.isCurrent() : !patterns.isEmpty();
        if (binds && !closed && (!patterns.isEmpty() || areTopicsGone(queue))) {
            share.bind(queue.exists() ? queue.resultTopic() : call.descriptor.spec().publishTo());

            attach(queue);
        }
    }

    private boolean areTopicsGone(FunctionQueue queue) {
        long now = triggers.host.platform().clock().nanos();
        if (queue.mayBeSubscribed()) {
            subscribedAt = now;
        }
        return subscribedAt == null || now - subscribedAt >= REDEPLOYMENT.toNanos();
    }

    private void attach(FunctionQueue queue) {
        if (!isAttached()) {
            FunctionConsumer fresh = new FunctionConsumer(triggers, call, queue, retries);
            consumer = fresh;
            if (closed) {
                fresh.close();
            } else {
                fresh.open();
            }
        }
    }

    void close() {
        closed = true;
        detach();
    }

    private void detach() {
        Optional.ofNullable(consumer).ifPresent(FunctionConsumer::close);
        consumer = null;
    }
}
