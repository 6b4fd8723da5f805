package io.mpreg.network.fabric.mesh;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.ReleaseCheck;
import io.mpreg.engine.cluster.spi.ReleaseCheck.Claim;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.memory.RecentMap;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The releases of the peers, as their handshakes show them.
 *
 * <p>A challenge ends with the node's release, level and turn. A node that tells none runs 0.4.0 or
 * older.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class PeerReleases {
    private static final Claim UNTOLD = new Claim(ReleaseLevel.V0_4, ReleaseLevel.V0_4, false);

    private final Map<Member, Claim> claims =
            Collections.synchronizedMap(RecentMap.lastUsed(2 * PeerTable.MAX_PEERS));
    private volatile ReleaseCheck check = ReleaseCheck.NONE;

    public void admitBy(ReleaseCheck given) {
        check = given;
    }

    /** Returns the release of a peer; 0.4 until it has shown another. */
    public ReleaseLevel of(Member peer) {
        return claims.getOrDefault(peer, UNTOLD).release();
    }

    /** Writes the end of this node's challenge. */
    void write(DataOutput out) throws IOException {
        for (ReleaseLevel one : List.of(ReleaseLevel.CURRENT, check.level())) {
            out.writeShort(one.major());
            out.writeShort(one.minor());
        }
        MeshCodec.writeBlock(out, check.witness().greeting());
    }

    /** Reads the end of a peer's challenge. */
    static Optional<Claim> read(DataInputStream in) throws IOException {
        return in.available() == 0
                ? Optional.empty()
                : Optional.of(new Claim(readLevel(in), readLevel(in), true));
    }

    private static ReleaseLevel readLevel(DataInputStream in) throws IOException {
        return new ReleaseLevel(in.readUnsignedShort(), in.readUnsignedShort());
    }

    void told(Member peer, Claim claim, byte[] turn) {
        check.witness().greeted(peer.node(), turn);
        claims.put(peer, claim);
    }

    Optional<PeerRefusedException> refusal(Member peer) {
        return check.refusal(peer.node(), claims.getOrDefault(peer, UNTOLD))
                .map(PeerRefusedException::new);
    }
}
