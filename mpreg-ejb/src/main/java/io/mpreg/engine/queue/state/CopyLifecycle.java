package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.DeadLetterCause;
import java.util.List;

/**
 * The ways in which copies leave a {@link QueueState}: acknowledged, expired, removed, or dead.
 * Guarded by the queue's lock.
 */
public final class CopyLifecycle {

    private final QueueState stock;
    private final int number;

    /**
     * @param number the queue's
     */
    CopyLifecycle(QueueState stock, int number) {
        this.stock = stock;
        this.number = number;
    }

    /** A copy for a group was acknowledged. */
    void acknowledged(Copy entry, QueueEffects after) {
        entry.state = Copy.Place.GONE;
        leaveLine(entry, false, after);
        stock.ledger.leave(entry, true);
        finish(entry, true, after);
    }

    /** Nobody has consumed for a group for long: what it has not had becomes dead letters. */
    void giveUp(ConsumerGroup group, QueueEffects after) {
        List<Copy> copies = group.line.all();
        stock.agenda.allDelayed().stream().filter(e -> e.group == group.bit).forEach(copies::add);
        String reason = "nobody consumed for group '" + group.name + "' for ";
        for (Copy copy : copies) {
            unplace(copy, after);
            DeadLetterCause burial =
                    new DeadLetterCause(
                            reason + stock.hub.settings.groupTime(),
                            copy.failed,
                            "",
                            stock.hub.millis());
            bury(copy, false, burial, after);
        }
        stock.groups.remove(group);
        after.changed = true;
    }

    /** Makes a dead letter of a copy, which waits nowhere. */
    void bury(Copy entry, boolean inFlight, DeadLetterCause burial, QueueEffects after) {
        if (entry instanceof Copy.Directed copy) {
            stock.directing.failed(copy, burial, after);
            return;
        }
        leaveLine(entry, false, after);
        stock.ledger.uncache(entry);
        if (!stock.settings.deadLetter()) {
            stock.counts.dropped++;
            entry.state = Copy.Place.GONE;
            stock.ledger.leave(entry, inFlight);
            finish(entry, false, after);
            return;
        }
        stock.counts.deadLettered++;
        stock.ledger.leave(entry, inFlight);
        if (entry.share == null || entry.share.active == 0) {
            stock.ledger.ended(entry, false);
        }
        after.deadLetter(entry, burial);
        remember(entry, burial, after);
    }

    /** Files a copy under the dead letters. */
    public void remember(Copy entry, DeadLetterCause burial, QueueEffects after) {
        entry.state = Copy.Place.DEAD;
        stock.ledger.uncache(entry);
        stock.ledger.stale(entry);
        if (entry.share != null) {
            entry.share.dead++;
        }
        DeadLetters.Dead pushedOut = stock.dead.add(entry, burial);
        if (pushedOut != null) {
            stock.counts.dropped++;
            forget(pushedOut.copy(), after);
        }
    }

    /** Lets go of a dead letter that is filed no more. */
    public void forget(Copy entry, QueueEffects after) {
        entry.state = Copy.Place.GONE;
        if (entry.share != null) {
            entry.share.dead--;
        }
        done(entry, after);
    }

    /** The time of a copy is up. */
    void expire(Copy entry, boolean placed, QueueEffects after) {
        stock.counts.expired++;
        if (placed) {
            unplace(entry, after);
        } else {
            entry.state = Copy.Place.GONE;
            leaveLine(entry, false, after);
        }
        dismiss(entry, after);
    }

    /** Lets go of a copy that waits, wherever it does. */
    public void remove(Copy entry, QueueEffects after) {
        unplace(entry, after);
        dismiss(entry, after);
    }

    /* A waiting copy that is unplaced already. */
    private void dismiss(Copy entry, QueueEffects after) {
        if (entry.terms.isDirected()) {
            stock.directing.dismissed(entry, after);
        } else {
            stock.ledger.leave(entry, false);
            finish(entry, false, after);
        }
    }

    void unplace(Copy entry, QueueEffects after) {
        Copy.Place place = entry.state;
        entry.state = Copy.Place.GONE;
        switch (place) {
            case WAITING -> leaveLine(entry, true, after);
            case DELAYED -> {
                stock.agenda.left();
                if (entry.failed > 0) {
                    leaveLine(entry, false, after);
                }
            }
            case HOMELESS -> stock.homeless.remove(entry);
            case AWAY -> stock.absent.remove((Copy.Awaited) entry);
            default -> throw new IllegalStateException("a copy does not wait but is " + place);
        }
    }

    private void leaveLine(Copy entry, boolean waited, QueueEffects after) {
        if (entry instanceof Copy.Directed copy) {
            copy.target.line.leave(copy, waited);
        } else if (entry.group >= 0) {
            ConsumerGroup group = stock.groups.at(entry.group);
            group.line.leave(entry, waited);
            if (entry.terms.orderingKey().isPresent() && group.line.deliverable() > 0) {
                stock.wakeOne(group, after);
            }
        }
    }

    /* A copy of a group has left. */
    private void finish(Copy entry, boolean acknowledged, QueueEffects after) {
        stock.ledger.uncache(entry);
        stock.ledger.stale(entry);
        FanOutState share = entry.share;
        if (share == null || share.active == 0) {
            stock.ledger.ended(entry, acknowledged);
        }
        done(entry, after);
    }

    private void done(Copy entry, QueueEffects after) {
        FanOutState share = entry.share;
        if (share == null || share.active == 0 && share.dead == 0) {
            over(entry, after);
        } else {
            after.finish(entry.ref, entry.group);
        }
    }

    /** Everyone is done with a message. */
    void over(Copy entry, QueueEffects after) {
        after.finish(
                entry.ref, stock.seen.marks(number, entry, stock.hub.now(), stock.hub.millis()));
    }
}
