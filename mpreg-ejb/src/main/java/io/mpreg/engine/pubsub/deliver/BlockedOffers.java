package io.mpreg.engine.pubsub.deliver;

import io.mpreg.engine.pubsub.backlog.Sequencer;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * The messages that publishers still have to bring to subscribers with the policy BLOCK. Everyone
 * else gets a message first; then its publisher waits for those who had no room.
 *
 * <p><b>Threads.</b> Guarded by the turn of the {@link Sequencer}; what is owed is paid after it.
 */
public final class BlockedOffers {

    private final Sequencer sequencer;
    private boolean mayBlock;
    private List<Offer> offers = new ArrayList<>();

    BlockedOffers(Sequencer sequencer) {
        this.sequencer = sequencer;
    }

    /**
     * Says whether the publisher whose turn it is may wait for room.
     *
     * @return what was said before
     */
    public boolean mayBlock(boolean may) {
        boolean before = mayBlock;
        mayBlock = may;
        return before;
    }

    /**
     * Takes note that the publisher whose turn it is has to bring a message later.
     *
     * @return false if it may not wait
     */
    boolean add(Subscriber subscriber, UnifiedMessage message) {
        return sequencer.isHeld() && mayBlock && offers.add(new Offer(subscriber, message));
    }

    /** What the publisher whose turn it is owes; not owed here any more. */
    public List<Offer> take() {
        if (offers.isEmpty()) {
            return List.of();
        }
        List<Offer> taken = offers;
        offers = new ArrayList<>();
        return taken;
    }

    /** A message that had no room at a subscriber. */
    public record Offer(Subscriber subscriber, UnifiedMessage message) {

        /** Brings it, waiting for room. */
        public void complete() {
            subscriber.offerBlocking(message);
        }
    }
}
