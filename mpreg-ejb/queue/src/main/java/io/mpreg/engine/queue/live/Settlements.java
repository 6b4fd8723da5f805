package io.mpreg.engine.queue.live;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.Rollbacks;
import io.mpreg.concurrent.RateLimit;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.queue.state.Deliveries;
import io.mpreg.engine.queue.state.DeliveryState;
import io.mpreg.engine.queue.state.HeldCopies.Settlement;
import io.mpreg.engine.queue.state.QueueEffects;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.wire.queue.Postponements;
import io.mpreg.wire.queue.UnreadablePayload;
import io.mpreg.wire.rpc.CallDenial;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Settles the deliveries of a queue.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Settlements {

    private static final Logger LOG = System.getLogger(Settlements.class.getName());
    private static final String NO_EVENT = "no event is reported for an unreadable message";

    private final LiveQueue queue;
    private final QueueContext shared;
    private final RateLimit warnings;

    Settlements(LiveQueue queue) {
        this.queue = queue;
        this.shared = queue.shared();
        this.warnings = new RateLimit(Duration.ofMinutes(1), shared.platform.clock()::nanos);
    }

    CompletableFuture<Boolean> acknowledge(LocalDelivery delivery) {
        prepare(delivery);
        PendingSettlement settling = new PendingSettlement();
        long now = shared.platform.clock().nanos();
        long millis = shared.millis();
        boolean done =
                queue.callAt(now, millis, settling, s -> s.deliveries().acknowledge(delivery, now));
        if (!done) {
            return CompletableFuture.completedFuture(false);
        }
        acknowledged(delivery, now, millis);
        return settling.outcome;
    }

    /*
     * The event for an acknowledged message includes its payload. If anyone listens, load the
     * payload now, before the store removes it.
     */
    private void prepare(LocalDelivery delivery) {
        if (delivery.isBare() && queue.topics().completed.reachesAnyone()) {
            try {
                delivery.reload();
            } catch (MpregException e) {
                if (!delivery.isLost(e)) {
                    throw e;
                }
            }
        }
    }

    private void acknowledged(LocalDelivery delivery, long now, long millis) {
        queue.rate().count(1);
        if (delivery.isLoaded()) {
            shared.events.acknowledged(queue.topics(), delivery, delivery.head(), now, millis);
        }
    }

    /**
     * Acknowledges several deliveries in one step.
     *
     * @param done receives the indexes of the deliveries that this call settles
     * @param first the index of the first delivery
     * @return completes when all acknowledgements are durable
     */
    public CompletableFuture<Boolean> acknowledge(
            List<LocalDelivery> deliveries, BitSet done, int first) {
        for (int i = 0; i < deliveries.size(); i++) {
            prepare(deliveries.get(i));
        }
        PendingSettlement settling = new PendingSettlement();
        long now = shared.platform.clock().nanos();
        long millis = shared.millis();
        queue.callAt(
                now,
                millis,
                settling,
                state -> {
                    for (int i = 0; i < deliveries.size(); i++) {
                        LocalDelivery delivery = deliveries.get(i);
                        if (state.deliveries().acknowledge(delivery, now)) {
                            done.set(first + i);
                        }
                    }
                    return true;
                });
        for (int i = 0; i < deliveries.size(); i++) {
            LocalDelivery delivery = deliveries.get(i);
            if (done.get(first + i)) {
                acknowledged(delivery, now, millis);
            }
        }
        return settling.outcome;
    }

    /** Reads the messages that the events of ending holds need, while the store has them. */
    public void prepareHeld(List<Settlement> settlements) {
        for (Settlement one : settlements) {
            DeliveryState delivery = one.entry().delivery();
            try {
                if (delivery != null) {
                    LiveQueue.local(delivery).reload();
                }
            } catch (MpregException e) {
                LOG.log(Logger.Level.DEBUG, NO_EVENT, LogText.of(e));
            }
        }
    }

    /** Ends holds whose settlements are stored, in one step. */
    public void applyHeld(List<Settlement> settlements) {
        long now = shared.platform.clock().nanos();
        long millis = shared.millis();
        queue.run(state -> settlements.forEach(one -> state.holds().apply(one, now)));
        for (Settlement one : settlements) {
            DeliveryState delivery = one.entry().delivery();
            if (delivery != null && one.outcome() == HoldOutcome.COMMIT) {
                acknowledged(LiveQueue.local(delivery), now, millis);
            }
        }
    }

    /** Validates a rejection, and returns its delay in milliseconds. */
    public static long delay(Refusal refusal) {
        long delay = Deadlines.millis(QueueArguments.notNegative("delayMs", refusal.delay()));
        if (!Postponements.is(refusal)
                && delay > 0
                && refusal.action() == Refusal.Action.DEAD_LETTER) {
            throw MpregRequestException.field(
                    "delayMs", "a delay is not allowed with the action " + refusal.action());
        }
        return delay;
    }

    /** Returns whether a queue with one order takes back the deliveries behind such a rejection. */
    public static boolean recalls(Refusal refusal) {
        return refusal.action() != Refusal.Action.DEAD_LETTER
                && (refusal.action() != Refusal.Action.RELEASE || Postponements.is(refusal));
    }

    CompletableFuture<Boolean> reject(
            LocalDelivery delivery, Refusal refusal, Optional<ExceptionText> exception) {
        Predicate<Deliveries> command = command(delivery, refusal);
        return settle(
                all ->
                        all.beginRejection(delivery, exception, recalls(refusal))
                                && command.test(all));
    }

    private Predicate<Deliveries> command(LocalDelivery delivery, Refusal refusal) {
        String error = refusal.reason();
        boolean last = refusal.action() == Refusal.Action.DEAD_LETTER;
        long delay = delay(refusal);
        if (UnreadablePayload.is(refusal)) {
            return unreadable(delivery, error.substring(UnreadablePayload.REASON.length()));
        }
        if (refusal.action() == Refusal.Action.RELEASE) {
            return all -> delay > 0 ? all.postpone(delivery, delay, error) : all.release(delivery);
        }
        Optional<String> rollback = Rollbacks.reason(refusal);
        if (rollback.isPresent()) {
            long pause =
                    shared.settings.hasChosenBackoff(queue.settings())
                            ? Deliveries.DEFAULT_PAUSE
                            : Deliveries.ROLLBACK_PAUSE;
            return all -> all.fail(delivery, rollback.get(), pause, null);
        }
        // A REQUEUE that comes with a delay is treated like DELAY: the redelivery waits for that
        // delay instead of the queue's backoff. DEAD_LETTER cannot have one, because
        // delay() has rejected that.
        boolean delayed = refusal.action() == Refusal.Action.DELAY || delay > 0;
        long wait = delayed ? delay : Deliveries.DEFAULT_PAUSE;
        String reason = error.isEmpty() ? "refused" : error;
        if (last && error.startsWith(CallDenial.REASON) && !delivery.isSettled()) {
            delivery.consumer().recordDenial(delivery, error);
        }
        return all -> all.fail(delivery, error, wait, last ? reason : null);
    }

    /** Keeps a message for a consumer that can decode it, unless there can be none. */
    private Predicate<Deliveries> unreadable(LocalDelivery delivery, String error) {
        long wait =
                delivery.hasCopy() && !isGarbage(delivery)
                        ? Deadlines.millis(shared.settings.unreadableWait())
                        : 0;
        if (warnings.allows()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "consumer ''{0}'' of queue ''{1}'' cannot decode message {2}: {3}. {4}",
                    LogText.of(delivery.consumer().id()),
                    LogText.of(queue.name()),
                    delivery.messageId(),
                    LogText.message(error),
                    wait == 0
                            ? "It is not delivered again; correct its sender"
                            : "Such messages wait for another consumer, and become dead letters after mpreg.queue.unreadable-wait. Deploy a version that can read them, or edit or remove them"
                                    + batchAdvice(error));
        }
        return all -> all.unreadable(delivery, error, wait);
    }

    /* The text of its error is all that a queue knows of a consumer's type. */
    private static String batchAdvice(String error) {
        return error.contains(" cannot become a java.util.List<")
                ? ". A method that is meant to get several messages in a list needs @MpregBatch"
                : "";
    }

    private static boolean isGarbage(LocalDelivery delivery) {
        try {
            return UnreadablePayload.isGarbage(delivery.payload());
        } catch (MpregException e) {
            // The store cannot read the payload, so assume that some consumer could decode it, and
            // keep the message. If the read fails again, the next delivery handles that.
            return false;
        }
    }

    /** Makes a damaged message a dead letter, since every redelivery would fail too. */
    void damaged(LocalDelivery delivery, String error) {
        settle(
                all ->
                        all.fail(
                                delivery,
                                error,
                                Deliveries.DEFAULT_PAUSE,
                                UnreadablePayload.REASON + error));
    }

    private CompletableFuture<Boolean> settle(Predicate<Deliveries> command) {
        PendingSettlement settling = new PendingSettlement();
        boolean done = queue.call(settling, s -> command.test(s.deliveries()));
        return done ? settling.outcome : CompletableFuture.completedFuture(false);
    }

    CompletableFuture<Boolean> extend(LocalDelivery delivery, Duration time) {
        QueueArguments.notNegative("ms", time);
        return CompletableFuture.completedFuture(
                queue.call(s -> s.deliveries().extend(delivery, time)));
    }

    /** Publishes the events of a delivery that has ended without an acknowledgement. */
    void report(QueueEffects.FailedDelivery failure, long sequence) {
        LocalDelivery delivery = LiveQueue.local(failure.delivery());
        MessageContent content;
        try {
            content = delivery.content();
        } catch (MpregException e) {
            LOG.log(Logger.Level.DEBUG, NO_EVENT, LogText.of(e));
            return;
        }
        if (failure.error().isEmpty()) {
            shared.events.returned(queue.topics(), delivery, content, sequence);
            return;
        }
        String error = failure.error().get();
        boolean dead = failure.cause().isPresent();
        if (!dead) {
            shared.events.requeued(queue.topics(), delivery, content, error, sequence);
        }
        shared.events.failed(queue.topics(), delivery, content, error);
        if (dead && queue.settings().deadLetter()) {
            DeadLetterCause cause = failure.cause().get();
            shared.events.deadLettered(
                    queue.topics(), delivery.messageId(), content, cause, sequence);
        }
    }

    /** Completes when a settlement is durable. */
    private static final class PendingSettlement implements QueueStore.Progress {
        final CompletableFuture<Boolean> outcome = new CompletableFuture<>();

        @Override
        public void reached(long ref, Durability level) {
            outcome.complete(true);
        }

        @Override
        public void failed(MpregException reason) {
            outcome.completeExceptionally(reason);
        }
    }
}
