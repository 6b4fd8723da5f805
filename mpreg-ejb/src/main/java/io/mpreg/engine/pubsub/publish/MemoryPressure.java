package io.mpreg.engine.pubsub.publish;

import io.mpreg.engine.pubsub.backlog.Backlog;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes room when the messages that wait for subscribers do not fit into the memory of the node:
 * first the backlog goes; then those who have the most waiting give some up. Persistent names leave
 * it to their store, all others drop it as their policy says.
 *
 * <p>It runs before a message is dispatched, so that a subscriber loses what is old rather than
 * what comes, and one with little waiting loses nothing for those with much.
 *
 * <p><b>Threads.</b> Guarded by the turn of the {@link io.mpreg.engine.pubsub.backlog.Sequencer}.
 */
public final class MemoryPressure {

    /** What a subscriber keeps in any case, but for single messages that are larger. */
    private static final long MIN_BYTES = 16 << 10;

    /** The share of the memory that is freed at once. */
    private static final int FREE_DIVISOR = 50;

    private final ExchangeContext hub;
    private final Backlog backlog;
    private final Supplier<Stream<Subscriber>> subscribers;

    public MemoryPressure(
            ExchangeContext hub, Backlog backlog, Supplier<Stream<Subscriber>> subscribers) {
        this.hub = hub;
        this.backlog = backlog;
        this.subscribers = subscribers;
    }

    /** Looks whether there is room, now and then, before a message is brought to subscribers. */
    void before(UnifiedMessage message) {
        if (hub.holdings.isDue(message)) {
            makeRoom();
        }
    }

    /** Makes room for a message that must not be dropped, or refuses it. */
    void admit(UnifiedMessage message) {
        if (!hub.holdings.admits(message)) {
            makeRoom();
            backlog.free(MessageWeight.of(message));
            if (!hub.holdings.admits(message)) {
                shed(MessageWeight.of(message));
                hub.holdings.settle();
            }
            if (!hub.holdings.admits(message)) {
                throw hub.holdings.refusal();
            }
        }
    }

    private void makeRoom() {
        long lacking = hub.holdings.settle();
        if (lacking == 0) {
            return;
        }
        backlog.free(lacking);
        lacking = hub.holdings.settle();
        if (lacking > 0) {
            shed(lacking);
            hub.holdings.settleAnyway();
        }
    }

    private void shed(long lacking) {
        long aim = hub.holdings.bytes() - lacking - hub.holdings.limit() / FREE_DIVISOR;
        List<Subscriber> all = subscribers.get().filter(one -> one.bytes() > MIN_BYTES).toList();
        long most = all.stream().mapToLong(Subscriber::bytes).max().orElse(0);
        while (hub.holdings.bytes() > aim && most > MIN_BYTES) {
            most = Math.max(MIN_BYTES, most / 2);
            for (Subscriber one : all) {
                one.shed(most);
            }
        }
    }
}
