package io.mpreg.engine.queue.live;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.DroppedMessage;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.state.CallLimits;
import io.mpreg.engine.queue.state.QueueEffects;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the {@link SubscriptionRules} of a persistent name's queue: admits its sends, and reports
 * what the rules have given up.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class LiveSubscription {

    private final LiveQueue queue;
    private final QueueCapacity capacity;
    private volatile QueueSubscription terms;

    /** The sends that wait for a force, which an unforced one would overtake. */
    private final AtomicInteger forcing = new AtomicInteger();

    /** The sends under way that have not taken their capacity. */
    private final AtomicInteger unreserved = new AtomicInteger();

    LiveSubscription(LiveQueue queue, QueueCapacity capacity, QueueSubscription terms) {
        this.queue = queue;
        this.capacity = capacity;
        this.terms = terms;
    }

    QueueSubscription terms() {
        return terms;
    }

    void configure(QueueSubscription changed) {
        terms = changed;
        queue.run(state -> state.subscription().configure(changed));
    }

    /** Returns whether the queue is below all its limits, without taking its lock. */
    boolean hasRoom() {
        return capacity.messages().taken()
                        < (terms.ofFunction()
                                ? terms.function().orElseThrow().perUser()
                                : terms.limits().messages())
                && capacity.bytes().taken() < terms.limits().bytes()
                && capacity.hasMemory(unreserved.get() + 1);
    }

    /** Throws as {@link #admit} would, and takes nothing. */
    void checkRoom(QueueSend send) {
        if (!capacity.hasMemory(unreserved.get() + 1)) {
            throw lackOfMemory();
        }
        queue.run(state -> state.subscription().admit(send.terms(), send.content().headers()));
    }

    /**
     * Takes the capacity of a send, or throws. A message without a guarantee takes it only when it
     * is stored, so that it refuses no other.
     */
    void admit(PendingSend send, boolean beyondLimits) {
        DeliveryTerms message = send.message.head().terms();
        // Limits apply only to new publications, whose priority is at most LIVE. Any other message
        // was accepted earlier and is only transferred here, so a refusal would lose it. A repeated
        // send to a replicated queue may be stored already, so a refusal could wrongly tell the
        // sender that it is not.
        boolean checked =
                !beyondLimits
                        && message.priority() <= QueueSubscription.LIVE
                        && !(send.message.origin().repeat() && queue.settings().replicas() > 1);
        if (checked && !capacity.hasMemory(unreserved.get() + 1)) {
            throw lackOfMemory();
        }
        send.reserved = message.guarantee() != Guarantee.FIRE_AND_FORGET;
        if (send.reserved || terms.onSlow() == SlowConsumerPolicy.BLOCK) {
            queue.run(
                    state -> {
                        if (checked) {
                            state.subscription().admit(message, send.message.content().headers());
                        }
                        if (send.reserved) {
                            capacity.force(send.size);
                        }
                    });
        }
        if (terms.ofFunction()) {
            CallLimits.user(send.message.content().headers())
                    .ifPresent(user -> countWrite(send, user));
        }
        if (!send.reserved) {
            unreserved.incrementAndGet();
            send.outcome.whenComplete((receipt, failure) -> unreserved.decrementAndGet());
        }
    }

    private void countWrite(PendingSend send, String user) {
        Ulid id = send.message.head().id();
        queue.run(state -> state.subscription().calls().writeBegins(id, user));
        send.outcome.whenComplete(
                (receipt, failure) ->
                        queue.run(state -> state.subscription().calls().writeEnded(id)));
    }

    private MpregException lackOfMemory() {
        MpregException refusal = queue.shared().memory.refusal("the message");
        Map<String, Object> details = new HashMap<>(refusal.details());
        details.put(DroppedMessage.FOR_MEMORY, true);
        return MpregLimitException.refusal(String.valueOf(refusal.getMessage()), details);
    }

    /** Returns the level at which an admitted send has to be stored. */
    Durability level(PendingSend send) {
        // A priority other than LIVE marks an older message that is transferred here, from the
        // subscription's earlier backlog or from a merged queue. It is always forced to disk,
        // because its source is deleted as soon as this write is confirmed.
        boolean live = send.message.head().terms().priority() == QueueSubscription.LIVE;
        if (live
                && !send.reserved
                && terms.limits().durability() == Durability.OS
                && forcing.get() == 0) {
            return Durability.OS;
        }
        forcing.incrementAndGet();
        send.outcome.whenComplete((receipt, failure) -> forcing.decrementAndGet());
        return Durability.DISK;
    }

    void carryOut(QueueEffects.SubscriptionEffects effects) {
        effects.dropped().forEach(message -> queue.shared().dropped(queue.name(), message));
        effects.ended().forEach((consumer, why) -> LiveQueue.local(consumer).reportEnd(why));
    }
}
