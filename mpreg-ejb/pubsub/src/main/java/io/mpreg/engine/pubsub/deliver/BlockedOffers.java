package io.mpreg.engine.pubsub.deliver;

import io.mpreg.engine.pubsub.backlog.Sequencer;
import java.util.ArrayList;
import java.util.List;

/**
 * Offers to full subscribers with the policy BLOCK. A publisher first dispatches to all other
 * receivers, and then waits for these subscribers.
 *
 * <p><b>Threads.</b> Guarded by the sequencer lock; the offers are completed after its release.
 */
public final class BlockedOffers {

    private final Sequencer sequencer;
    private boolean mayBlock;
    private List<Offer> offers = new ArrayList<>();

    BlockedOffers(Sequencer sequencer) {
        this.sequencer = sequencer;
    }

    /**
     * Sets whether the current publisher may wait for room.
     *
     * @return the previous value
     */
    public boolean mayBlock(boolean may) {
        boolean before = mayBlock;
        mayBlock = may;
        return before;
    }

    /**
     * Records an offer that the current publisher must complete later.
     *
     * @return false if the publisher may not wait
     */
    public boolean add(Offer offer) {
        return sequencer.isHeld() && mayBlock && offers.add(offer);
    }

    /** Removes and returns the offers of the current publisher. */
    public List<Offer> take() {
        if (offers.isEmpty()) {
            return List.of();
        }
        List<Offer> taken = offers;
        offers = new ArrayList<>();
        return taken;
    }

    /** A message that may have to wait for room at a subscriber. */
    @FunctionalInterface
    public interface Offer {
        /** Offers the message, waiting for room. */
        void complete();
    }
}
