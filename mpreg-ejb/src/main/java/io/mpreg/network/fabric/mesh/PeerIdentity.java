package io.mpreg.network.fabric.mesh;

import io.mpreg.engine.cluster.spi.Member;
import java.net.URI;
import java.time.Duration;

/**
 * A node as it introduces itself.
 *
 * @param url the URL that it advertises
 * @param started its start on this node's monotonic clock, in nanoseconds
 */
public record PeerIdentity(String cluster, Member member, URI url, long started) {
    /** Starts this close together cannot be ordered, because the uptime takes time to travel. */
    private static final long TIE = Duration.ofMillis(200).toNanos();

    /**
     * Returns whether this node keeps an id that the other claims too: the one that has run longer
     * does.
     */
    boolean outranks(PeerIdentity other) {
        long lead = other.started - started;
        return Math.abs(lead) > TIE ? lead > 0 : member.incarnation() < other.member.incarnation();
    }
}
