package io.mpreg.network.fabric.mesh;

import io.mpreg.engine.cluster.spi.Member;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The proven peers, at most one for each node id.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; lookups take no lock.
 */
final class PeerTable {
    static final int MAX_PEERS = 500;

    private final PeerIdentity self;
    private final Map<String, MeshPeer> byNode = new ConcurrentHashMap<>();

    PeerTable(PeerIdentity self) {
        this.self = self;
    }

    /**
     * Returns the entry for a proven node, or null if this node has met itself. A new incarnation
     * replaces one whose link has ended: that is a restart.
     *
     * @throws PeerRefusedException if another live node holds the id
     */
    synchronized @Nullable MeshPeer admit(PeerIdentity proven) throws PeerRefusedException {
        String node = proven.member().node();
        if (proven.member().equals(self.member())) {
            return null;
        }
        if (node.equals(self.member().node())) {
            throw self.outranks(proven)
                    ? PeerRefusedException.duplicate(self, proven)
                    : PeerRefusedException.duplicate(proven, self);
        }
        MeshPeer holder = byNode.get(node);
        if (holder != null) {
            if (holder.identity().member().equals(proven.member())) {
                return holder;
            }
            boolean hasEnded = holder.wasReached() && !holder.canRead();
            if (!hasEnded && holder.identity().outranks(proven)) {
                throw PeerRefusedException.duplicate(holder.identity(), proven);
            }
            holder.close();
        } else if (byNode.size() >= MAX_PEERS) {
            throw new PeerRefusedException("a node links to at most " + MAX_PEERS + " others");
        }
        MeshPeer peer = new MeshPeer(proven);
        byNode.put(node, peer);
        return peer;
    }

    @Nullable MeshPeer find(Member member) {
        MeshPeer peer = byNode.get(member.node());
        return peer != null && peer.identity().member().incarnation() == member.incarnation()
                ? peer
                : null;
    }

    boolean isLinked(Member member) {
        MeshPeer peer = find(member);
        return peer != null && peer.isLinked();
    }

    Collection<MeshPeer> all() {
        return byNode.values();
    }

    synchronized void remove(MeshPeer peer) {
        byNode.remove(peer.identity().member().node(), peer);
        peer.close();
    }
}
