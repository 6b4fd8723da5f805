package io.mpreg.network.fabric.mesh;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A proven node and the two links to it. Silence is counted in ticks rather than by the clock, so a
 * node that wakes from a pause does not blame its peers.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class MeshPeer {
    private final PeerIdentity identity;
    private final AtomicInteger silentTicks = new AtomicInteger();
    private final AtomicInteger unusedTicks = new AtomicInteger();
    private volatile @Nullable DialledLink inbound;
    private volatile @Nullable AcceptedLink outbound;
    private boolean closed;

    MeshPeer(PeerIdentity identity) {
        this.identity = identity;
    }

    PeerIdentity identity() {
        return identity;
    }

    synchronized void attach(DialledLink link) {
        inbound = link;
        heard();
        if (closed) {
            link.close();
        }
    }

    synchronized void attach(AcceptedLink link) {
        AcceptedLink former = outbound;
        outbound = link;
        if (former != null) {
            former.close();
        }
        if (closed) {
            link.close();
        }
    }

    boolean wasReached() {
        return inbound != null;
    }

    boolean canRead() {
        DialledLink link = inbound;
        return link != null && link.isOpen();
    }

    /** Returns whether both links are open. */
    boolean isLinked() {
        AcceptedLink link = outbound;
        return link != null && link.isOpen() && canRead();
    }

    boolean send(byte[] frame) {
        AcceptedLink link = outbound;
        unusedTicks.lazySet(0);
        return link != null && link.writer().send(frame);
    }

    void whenIdle(Runnable action) {
        AcceptedLink link = outbound;
        if (link == null) {
            action.run();
        } else {
            link.writer().whenIdle(action);
        }
    }

    /**
     * Says goodbye after the waiting frames. A stopping WildFly has closed the accepted link by
     * then, so the dialled one serves too.
     */
    void goodbye() {
        DialledLink reading = inbound;
        if (reading != null && !(isLinked() && send(new byte[] {MeshCodec.GOODBYE}))) {
            reading.goodbye();
        }
    }

    void heard() {
        silentTicks.lazySet(0);
    }

    /** Counts a tick and returns whether the peer has been silent for more than the limit. */
    boolean isSilentAfterTick(int limit) {
        return silentTicks.incrementAndGet() > limit;
    }

    /** Counts a tick and returns whether nothing has been sent for more than the limit. */
    boolean isUnusedAfterTick(int limit) {
        return unusedTicks.incrementAndGet() > limit;
    }

    synchronized void close() {
        closed = true;
        DialledLink reading = inbound;
        AcceptedLink writing = outbound;
        if (reading != null) {
            reading.close();
        }
        if (writing != null) {
            writing.close();
        }
    }
}
