package io.mpreg.engine.cache.member;

import io.mpreg.api.MpregTimeoutException;
import io.mpreg.engine.cache.region.KeyLeases;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Member;
import java.io.DataInputStream;
import java.io.IOException;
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
    private static final Duration RELEASE_TIMEOUT = Duration.ofMinutes(1);
    private static final int ACQUIRE = 0;
    private static final int RELEASE = 1;
    private static final int REVOKE = 2;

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
        peers.onRequest(
                FrameType.CACHE_LEASE,
                (from, body) -> CacheFrames.read(body, in -> answer(from, in)));
    }

    Lease acquire(String name, Duration patience) {
        String home =
                Collections.max(peers.all(), Comparator.comparingLong(id -> weight(id, name)));
        long ticket = tickets.incrementAndGet();
        CompletableFuture<String> granted =
                peers.ask(home, FrameType.CACHE_LEASE, request(ACQUIRE, name, ticket), patience)
                        .whenComplete(
                                (reply, failure) -> {
                                    if (failure instanceof MpregTimeoutException) {
                                        tell(home, request(REVOKE, name, ticket));
                                    }
                                })
                        .thenApply(reply -> CacheFrames.read(reply, in -> in.readUTF()));
        return new Lease(granted, () -> tell(home, request(RELEASE, name, ticket)));
    }

    void lost(String peer) {
        queues.releaseAll(peer);
    }

    private void tell(String home, byte[] request) {
        // A home that loses this node releases its tickets.
        var unused = peers.ask(home, FrameType.CACHE_LEASE, request, RELEASE_TIMEOUT);
    }

    private static long weight(String id, String name) {
        long hash = ((long) id.hashCode() << Integer.SIZE ^ name.hashCode()) * 0x9E3779B97F4A7C15L;
        return (hash ^ hash >>> 29) * 0xBF58476D1CE4E5B9L;
    }

    private static byte[] request(int action, String name, long ticket) {
        return CacheFrames.write(
                out -> {
                    out.writeByte(action);
                    out.writeUTF(name);
                    out.writeLong(ticket);
                });
    }

    private CompletableFuture<byte[]> answer(Member from, DataInputStream in) throws IOException {
        int action = in.readByte();
        String name = in.readUTF();
        KeyLeases.Ticket ticket = new KeyLeases.Ticket(from.toString(), in.readLong());
        if (action == ACQUIRE) {
            return queues.acquire(name, ticket)
                    .thenApply(previous -> CacheFrames.write(out -> out.writeUTF(previous)));
        }
        if (action == REVOKE) {
            queues.revoke(name);
        } else {
            queues.release(name, ticket);
        }
        return CompletableFuture.completedFuture(CacheFrames.EMPTY);
    }
}
