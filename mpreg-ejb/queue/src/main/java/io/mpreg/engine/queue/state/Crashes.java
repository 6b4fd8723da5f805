package io.mpreg.engine.queue.state;

import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.engine.queue.state.DeliveryState.Watch;
import io.mpreg.engine.topic.QueueKind;
import java.util.Comparator;
import java.util.List;

/**
 * Finds the message that kills its consumers or its node, by a count apart from the failed
 * attempts. Guarded by the queue's lock.
 *
 * <p>A lost consumer raises the count of its oldest deliveries. A crash of this node leaves no time
 * for that, so a <i>watched</i> delivery stores the raised count in advance, and takes it back when
 * it is settled. Only copies with a count are watched, and the first ones after a start or
 * failover.
 *
 * <p>Innocent messages are in flight together with the culprit. So from {@link #SUSPECT} on, a
 * crash counts only for a delivery that has had its turn in the {@link SuspectTurns}. A pull
 * consumer works on all deliveries of a take at once, so a take ends with its first suspect.
 */
public final class Crashes {

    private static final int SUSPECT = 3;

    /** The most deliveries that one crash counts for. A later culprit advances as they finish. */
    private static final int WINDOW = 64;

    private static final long MAX_FIRST_TURN_MS = 15_000;

    private final CopyLifecycle copies;
    private final Deliveries deliveries;
    private final QueueStep step;

    /** False for the node's own queues, whose messages no application gets. */
    private final boolean applies;

    Crashes(String queue, CopyLifecycle copies, Deliveries deliveries, QueueStep step) {
        this.copies = copies;
        this.deliveries = deliveries;
        this.step = step;
        this.applies = QueueKind.of(queue).isConsumed();
    }

    static boolean isSuspect(Copy copy) {
        return copy.crashes() >= SUSPECT;
    }

    private static int window(ConsumerState consumer) {
        return consumer.options.pulls() ? PullConsumer.MAX_TAKE : WINDOW;
    }

    void delivered(DeliveryState delivery) {
        Copy copy = delivery.copy();
        ConsumerGroup group = delivery.consumer().group;
        if (applies
                && (copy.crashes() > 0
                        || (copy.is(Copy.SEEN) && watchesSeen(delivery.consumer())))) {
            group.watched++;
            delivery.watch = Watch.DUE;
        }
    }

    /** Returns whether a consumer's next delivery is watched if a listener may have had it. */
    boolean watchesSeen(ConsumerState consumer) {
        return applies && deliveries.takenOver && consumer.group.watched < window(consumer);
    }

    /**
     * Prepares a watched delivery, which its listener may get once the step is stored. Returns
     * false if it has to wait for its turn.
     */
    public boolean admit(DeliveryState delivery, SuspectTurns turns) {
        int count = delivery.copy().crashes();
        boolean counts = !delivery.settled && !buryIfDue(delivery);
        if (counts && count >= SUSPECT) {
            long first = Math.min(MAX_FIRST_TURN_MS, deliveries.ackTimeoutMs() / 2);
            SuspectTurns.Answer answer =
                    turns.request(
                            delivery.consumer(),
                            delivery::isSettled,
                            step.now(),
                            first << (count - SUSPECT));
            if (answer == SuspectTurns.Answer.WAIT) {
                return false;
            }
            counts = answer == SuspectTurns.Answer.ALONE;
        }
        delivery.watch = counts ? Watch.COUNTED : Watch.NONE;
        if (counts) {
            store(delivery.copy(), count + 1);
        }
        return true;
    }

    /** Prepares a later delivery of the same take in this step, unless it needs a turn. */
    public void admitAlong(DeliveryState delivery, SuspectTurns turns) {
        if (delivery.isWatched() && !isSuspect(delivery.copy())) {
            var unused = admit(delivery, turns);
        }
    }

    /** Counts the loss of a consumer, before its deliveries are taken back. */
    void lost(ConsumerState consumer) {
        List<DeliveryState> oldest =
                deliveries.of(consumer).stream()
                        .filter(one -> applies && one.handedAt() >= 0)
                        .sorted(Comparator.comparingLong(DeliveryState::number))
                        .limit(window(consumer))
                        .toList();
        for (DeliveryState delivery : oldest) {
            Copy copy = delivery.copy();
            if (!isSuspect(copy) || delivery.watch == Watch.COUNTED) {
                copy.crashes(copy.crashes() + 1);
                bearer(copy).crashes(Math.max(bearer(copy).crashes(), copy.crashes()));
                delivery.watch = Watch.COUNTED;
                buryIfDue(delivery);
            }
        }
    }

    private boolean buryIfDue(DeliveryState delivery) {
        return delivery.copy().crashes() >= Copy.MAX_CRASHES
                && deliveries.bury(
                        delivery,
                        "its consumer or its node was lost in " + Copy.MAX_CRASHES + " deliveries");
    }

    void settled(DeliveryState delivery) {
        if (delivery.watch == Watch.COUNTED) {
            store(delivery.copy(), bearer(delivery.copy()).crashes());
        }
    }

    /** Lets another delivery be watched in the place of one that has had no outcome. */
    void released(DeliveryState delivery) {
        if (delivery.watch != Watch.NONE) {
            delivery.consumer().group.watched--;
        }
    }

    private void store(Copy copy, int count) {
        Copy bearer = bearer(copy);
        if (!bearer.state.hasEnded()) {
            copies.store(bearer, copies.failures(bearer).withCrashes(count));
        }
    }

    /*
     * Returns the copy that stores the crash count. A BROADCAST or QUORUM message has an original,
     * from which each consumer gets a copy. The count is kept on the original, because a crashed
     * consumer may return under a new name and get a new copy.
     */
    private static Copy bearer(Copy copy) {
        return copy.terms.isDirected() ? copy.fanOut().original : copy;
    }
}
