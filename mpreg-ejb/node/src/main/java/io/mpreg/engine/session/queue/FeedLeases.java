package io.mpreg.engine.session.queue;

import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.NodeLease;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The leases of one consumer with unanswered deliveries. A lease keeps the heads of all its
 * messages, also if the client holds only one of them. So beyond a limit the oldest is
 * <i>dissolved</i>: the feed remembers its rest as single deliveries.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class FeedLeases {

    private final LeaseIndex index;
    private final Consumer<List<NodeDelivery>> remember;

    // Guarded by this.
    private final SequencedSet<SentLease> leases = new LinkedHashSet<>(0);
    private long places;

    FeedLeases(LeaseIndex index, Consumer<List<NodeDelivery>> remember) {
        this.index = index;
        this.remember = remember;
    }

    synchronized SentLease add(NodeLease lease) {
        SentLease sent = new SentLease(lease, this::remove);
        leases.add(sent);
        places += sent.length;
        index.add(sent);
        return sent;
    }

    private synchronized void remove(SentLease lease) {
        if (leases.remove(lease)) {
            places -= lease.length;
            index.remove(lease);
        }
    }

    /** Dissolves the oldest leases until the others have at most a number of places. */
    void dissolveBeyond(long limit) {
        SentLease oldest;
        while ((oldest = oldestBeyond(limit)) != null) {
            // In this order an answer finds its delivery at any time, if it asks the index first.
            remember.accept(oldest.rest());
            remove(oldest);
        }
    }

    private synchronized @Nullable SentLease oldestBeyond(long limit) {
        return places > limit ? leases.getFirst() : null;
    }

    /** Forgets all leases, whose deliveries the queue has taken back. */
    synchronized void forget() {
        List.copyOf(leases).forEach(this::remove);
    }
}
