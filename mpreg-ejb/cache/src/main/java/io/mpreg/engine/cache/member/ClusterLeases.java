package io.mpreg.engine.cache.member;

import io.mpreg.api.MpregTimeoutException;
import io.mpreg.engine.cache.cluster.protocol.WriteRecordCodec;
import io.mpreg.engine.cache.region.KeyLeases;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Leases on keys across the cluster. Each name has a home node, chosen by rendezvous hashing, which
 * keeps its queue. While the members change, two callers may hold the same lease.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ClusterLeases {

    private static final int ACQUIRE = 0;
    private static final int RELEASE = 1;
    private static final int REVOKE = 2;

    private record Request(int action, String name, long ticket) {
        void write(BinaryWriter out) {
            WriteRecordCodec.writeKey(out.octet(action), name).number(ticket);
        }

        static Request read(BinaryReader in) {
            return new Request(in.octet(), WriteRecordCodec.key(in), in.number());
        }
    }

    /** The answer to {@link #ACQUIRE} is the previous holder. */
    private static final MemberQuestion<Request, String> LEASE =
            ClusterPeers.question(
                    FrameType.CACHE_LEASE,
                    BodyCodec.binary(Request::write, Request::read),
                    BodyCodec.binary((holder, out) -> out.text(holder), BinaryReader::text));

    /**
     * A request for a lease, which the caller must always release.
     *
     * @param granted completes as {@link KeyLeases#acquire} does, or fails with the home or after
     *     the caller's patience
     */
    record Lease(CompletableFuture<String> granted, Runnable release) {}

    private final ClusterPeers peers;
    private final KeyLeases queues = new KeyLeases();
    private final AtomicLong tickets = new AtomicLong();

    ClusterLeases(ClusterPeers peers) {
        this.peers = peers;
        peers.answer(LEASE, this::answer);
    }

    Lease acquire(String name, Duration patience) {
        String home =
                Collections.max(peers.all(), Comparator.comparingLong(id -> weight(id, name)));
        long ticket = tickets.incrementAndGet();
        CompletableFuture<String> granted =
                peers.ask(home, LEASE.within(patience), new Request(ACQUIRE, name, ticket))
                        .whenComplete(
                                (reply, failure) -> {
                                    if (failure instanceof MpregTimeoutException) {
                                        tell(home, new Request(REVOKE, name, ticket));
                                    }
                                });
        return new Lease(granted, () -> tell(home, new Request(RELEASE, name, ticket)));
    }

    void lost(String peer) {
        queues.releaseAll(peer);
    }

    private void tell(String home, Request request) {
        // A home that loses this node releases its tickets.
        var unused = peers.ask(home, LEASE, request);
    }

    private static long weight(String id, String name) {
        long hash = ((long) id.hashCode() << Integer.SIZE ^ name.hashCode()) * 0x9E3779B97F4A7C15L;
        return (hash ^ hash >>> 29) * 0xBF58476D1CE4E5B9L;
    }

    private CompletableFuture<String> answer(Member from, Request request) {
        KeyLeases.Ticket ticket = new KeyLeases.Ticket(from.toString(), request.ticket);
        if (request.action == ACQUIRE) {
            return queues.acquire(request.name, ticket);
        }
        if (request.action == REVOKE) {
            queues.revoke(request.name);
        } else {
            queues.release(request.name, ticket);
        }
        return CompletableFuture.completedFuture("");
    }
}
