package io.mpreg.engine.cache.member;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cache.cluster.PeerCluster;
import io.mpreg.engine.cache.cluster.ReplicatedKeys;
import io.mpreg.engine.cache.cluster.protocol.WriteRecord;
import io.mpreg.engine.cache.cluster.protocol.WriteRecordCodec;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.Regions;
import io.mpreg.engine.cache.spi.CachePeers;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.VectorClock;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A node's part in the {@link KeyAgreement} of any node: it promises a key to the highest ballot,
 * and confirms the write of a ballot that still has the promise.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class KeyPromises {
    /** The limit of open promises. The oldest is forgotten, and its ballot cannot be confirmed. */
    private static final int MAX_PROMISES = 16_384;

    /**
     * The reply to a prepare request.
     *
     * @param broadcasts the number of the node's broadcasts so far
     * @param hasCopy whether the node has an entry that is not replicated
     * @param unfinished whether an earlier ballot was not confirmed here, so that its write may
     *     still appear
     * @param writes this node's writes of the key, unless the requester has the same entry
     */
    record Promise(
            String node,
            long broadcasts,
            boolean hasCopy,
            boolean unfinished,
            List<WriteRecord> writes) {}

    private final ClusterPeers peers;
    private final Regions regions;
    private final Electorate electorate;
    private final Clock clock;
    private final Map<KeyRef, Long> promised = RecentMap.lastAdded(MAX_PROMISES);

    KeyPromises(ClusterPeers peers, Regions regions, Electorate electorate, Clock clock) {
        this.peers = peers;
        this.regions = regions;
        this.electorate = electorate;
        this.clock = clock;
        peers.onRequest(
                FrameType.CACHE_PREPARE,
                (from, body) ->
                        CompletableFuture.completedFuture(
                                CacheFrames.read(body, this::answerPrepare)));
        peers.onRequest(
                FrameType.CACHE_CONFIRM,
                (from, body) ->
                        CompletableFuture.completedFuture(
                                CacheFrames.read(body, this::answerConfirm)));
        peers.onRequest(
                FrameType.CACHE_SHARE, (from, body) -> CacheFrames.read(body, this::answerShare));
    }

    /** Asks nodes for their promises; fails unless all give one. */
    CompletableFuture<List<Promise>> prepare(
            List<String> nodes, KeyRef id, long ballot, long fingerprint, Duration timeout) {
        byte[] request =
                CacheFrames.write(
                        id,
                        out -> {
                            out.writeLong(ballot);
                            out.writeLong(fingerprint);
                            out.writeInt(nodes.size());
                            for (String node : nodes) {
                                out.writeUTF(node);
                            }
                        });
        return each(
                nodes,
                node ->
                        peers.ask(node, FrameType.CACHE_PREPARE, request, timeout)
                                .thenApply(reply -> readPromise(node, reply)));
    }

    private Promise readPromise(String node, byte[] reply) {
        return CacheFrames.read(
                reply,
                in ->
                        new Promise(
                                node,
                                in.readLong(),
                                in.readBoolean(),
                                in.readBoolean(),
                                WriteRecordCodec.records(in, clock.nanos())));
    }

    /**
     * Asks a node to replicate its copy of a key, and yields its writes. The node first applies the
     * invalidations that preceded the promises, so a stale copy is gone by then.
     */
    CompletableFuture<List<WriteRecord>> share(
            String node, KeyRef id, List<Promise> promises, Duration timeout) {
        VectorClock sent =
                new VectorClock(
                        promises.stream()
                                .collect(Collectors.toMap(Promise::node, Promise::broadcasts)));
        return peers.ask(
                        node,
                        FrameType.CACHE_SHARE,
                        CacheFrames.write(id, out -> WriteRecordCodec.write(out, sent)),
                        timeout)
                .thenApply(
                        reply ->
                                CacheFrames.read(
                                        reply, in -> WriteRecordCodec.records(in, clock.nanos())));
    }

    private CompletableFuture<byte[]> answerShare(DataInputStream in) throws IOException {
        KeyRef id = CacheFrames.key(in);
        return peers.whenApplied(WriteRecordCodec.clock(in))
                .thenApply(
                        applied -> {
                            if (!applied) {
                                throw MpregException.of(
                                        ErrorCode.UNAVAILABLE,
                                        "node '"
                                                + CachePeers.node(peers.self())
                                                + "' has the entry, but lags behind the invalidations; try again");
                            }
                            Optional<ReplicatedKeys> keys = keys(id);
                            keys.ifPresent(
                                    found -> found.share(id.key(), electorate.provisional()));
                            List<WriteRecord> writes =
                                    keys.map(found -> found.writes(id.key())).orElse(List.of());
                            return CacheFrames.write(
                                    out -> WriteRecordCodec.write(out, writes, clock.nanos()));
                        });
    }

    /**
     * Waits for all nodes; fails unless a majority has kept its promise and has the write, if there
     * is one.
     */
    CompletableFuture<Void> confirm(
            List<String> nodes, KeyRef id, long ballot, boolean wrote, Duration timeout) {
        byte[] request =
                CacheFrames.write(
                        id,
                        out -> {
                            out.writeLong(ballot);
                            out.writeBoolean(wrote);
                        });
        return each(
                        nodes,
                        node ->
                                peers.ask(node, FrameType.CACHE_CONFIRM, request, timeout)
                                        .handle((reply, failure) -> failure == null ? node : ""))
                .thenAccept(electorate::requireMajority);
    }

    private static <T> CompletableFuture<List<T>> each(
            List<String> nodes, Function<String, CompletableFuture<T>> ask) {
        List<CompletableFuture<T>> replies = nodes.stream().map(ask).toList();
        return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> replies.stream().map(CompletableFuture::join).toList());
    }

    private byte[] answerPrepare(DataInputStream in) throws IOException {
        KeyRef id = CacheFrames.key(in);
        long ballot = in.readLong();
        long fingerprint = in.readLong();
        List<String> nodes = new ArrayList<>();
        for (int i = in.readInt(); i > 0; i--) {
            nodes.add(in.readUTF());
        }
        // A requester that has just started does not know of the nodes that are cut off.
        electorate.requireMajority(nodes);
        boolean unfinished = promise(id, ballot);
        // Before the writes: a copy that is shared meanwhile is then among them.
        boolean hasCopy = keys(id).filter(keys -> keys.hasCopy(id.key())).isPresent();
        List<WriteRecord> writes =
                keys(id).filter(
                                keys ->
                                        fingerprint == 0
                                                || keys.fingerprint(id.key()) != fingerprint)
                        .map(keys -> keys.writes(id.key()))
                        .orElse(List.of());
        return CacheFrames.write(
                out -> {
                    out.writeLong(peers.broadcasts());
                    out.writeBoolean(hasCopy);
                    out.writeBoolean(unfinished);
                    WriteRecordCodec.write(out, writes, clock.nanos());
                });
    }

    /** Returns whether the promise replaces another. */
    private synchronized boolean promise(KeyRef id, long ballot) {
        if (promised.getOrDefault(id, 0L) >= ballot) {
            throw overtaken();
        }
        boolean replaces = promised.remove(id) != null;
        promised.put(id, ballot);
        return replaces;
    }

    private synchronized byte[] answerConfirm(DataInputStream in) throws IOException {
        KeyRef id = CacheFrames.key(in);
        long ballot = in.readLong();
        boolean missesWrite =
                in.readBoolean()
                        && keys(id).filter(keys -> keys.time(id.key()) >= ballot).isEmpty();
        if (missesWrite || !promised.remove(id, ballot)) {
            throw overtaken();
        }
        return CacheFrames.EMPTY;
    }

    private Optional<ReplicatedKeys> keys(KeyRef id) {
        return Optional.ofNullable(regions.find(id.region()))
                .filter(Region::isShared)
                .map(PeerCluster::keys);
    }

    static MpregException overtaken() {
        return MpregException.of(
                ErrorCode.CONFLICT, "another change of the key came between; try again");
    }
}
