package io.mpreg.engine.cache.member;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cache.cluster.PeerCluster;
import io.mpreg.engine.cache.cluster.ReplicatedKeys;
import io.mpreg.engine.cache.cluster.protocol.RegionMemory;
import io.mpreg.engine.cache.cluster.protocol.WriteRecord;
import io.mpreg.engine.cache.cluster.protocol.WriteRecordCodec;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.Regions;
import io.mpreg.engine.cache.spi.CachePeers;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.VectorClock;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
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
     * @param memory the node's memory of the region, on the same condition; earlier releases send
     *     none
     */
    record Promise(
            String node,
            long broadcasts,
            boolean hasCopy,
            boolean unfinished,
            List<WriteRecord> writes,
            Optional<RegionMemory> memory) {

        /** Returns whether the node has no record of the key. */
        boolean lacksKey() {
            return writes.isEmpty() && memory.isPresent();
        }

        void write(BinaryWriter out, long now) {
            out.text(node).number(broadcasts).flag(hasCopy).flag(unfinished);
            WriteRecordCodec.write(out, writes, now);
            out.flag(memory.isPresent());
            memory.ifPresent(known -> known.write(out));
        }

        static Promise read(BinaryReader in, long now) {
            return new Promise(
                    in.text(),
                    in.number(),
                    in.flag(),
                    in.flag(),
                    WriteRecordCodec.records(in, now),
                    in.hasMoreFields() && in.flag()
                            ? Optional.of(RegionMemory.read(in))
                            : Optional.empty());
        }
    }

    private record Prepare(KeyRef id, long ballot, long fingerprint) {
        void write(BinaryWriter out) {
            WriteRecordCodec.write(out, id).fixed(ballot).fixed(fingerprint);
        }

        static Prepare read(BinaryReader in) {
            return new Prepare(WriteRecordCodec.keyRef(in), in.fixed(), in.fixed());
        }
    }

    private record Confirm(KeyRef id, long ballot, boolean wrote) {
        void write(BinaryWriter out) {
            WriteRecordCodec.write(out, id).fixed(ballot).flag(wrote);
        }

        static Confirm read(BinaryReader in) {
            return new Confirm(WriteRecordCodec.keyRef(in), in.fixed(), in.flag());
        }
    }

    private final ClusterPeers peers;
    private final Regions regions;
    private final Electorate electorate;
    private final MemberQuestion<Prepare, Promise> prepare;
    private final MemberQuestion<EntryRequest, List<WriteRecord>> share;
    private final MemberQuestion<Confirm, Nothing> confirm;
    private final Map<KeyRef, Long> promised = RecentMap.lastAdded(MAX_PROMISES);

    /** Creates the promises of a node, which waits up to a timeout for each answer of another. */
    KeyPromises(ClusterPeers peers, Regions regions, Clock clock, Duration timeout) {
        this.peers = peers;
        this.regions = regions;
        this.electorate = peers.electorate();
        BodyCodec<Promise> promise =
                BodyCodec.binary(
                        (one, out) -> one.write(out, clock.nanos()),
                        in -> Promise.read(in, clock.nanos()));
        BodyCodec<List<WriteRecord>> writes =
                BodyCodec.binary(
                        (all, out) -> WriteRecordCodec.write(out, all, clock.nanos()),
                        in -> WriteRecordCodec.records(in, clock.nanos()));
        prepare =
                ClusterPeers.question(
                                FrameType.CACHE_PREPARE,
                                BodyCodec.binary(Prepare::write, Prepare::read),
                                promise)
                        .within(timeout);
        share =
                ClusterPeers.question(FrameType.CACHE_SHARE, EntryRequest.CODEC, writes)
                        .within(timeout);
        confirm =
                ClusterPeers.question(
                                FrameType.CACHE_CONFIRM,
                                BodyCodec.binary(Confirm::write, Confirm::read),
                                BodyCodec.NOTHING)
                        .within(timeout);
        peers.answer(
                prepare,
                (from, request) -> CompletableFuture.completedFuture(answerPrepare(request)));
        peers.answer(
                share,
                (from, request) ->
                        peers.whenApplied(request.after())
                                .thenApply(applied -> answerShare(request.id(), applied)));
        peers.answer(
                confirm,
                (from, request) -> CompletableFuture.completedFuture(answerConfirm(request)));
    }

    /** Asks nodes for their promises; fails unless all give one. */
    CompletableFuture<List<Promise>> prepare(
            List<String> nodes, KeyRef id, long ballot, long fingerprint) {
        Prepare request = new Prepare(id, ballot, fingerprint);
        return each(nodes, node -> peers.ask(node, prepare, request));
    }

    /**
     * Asks a node to replicate its copy of a key, and yields its writes. The node first applies the
     * invalidations that preceded the promises, so a stale copy is gone by then.
     */
    CompletableFuture<List<WriteRecord>> share(String node, KeyRef id, List<Promise> promises) {
        VectorClock sent =
                new VectorClock(
                        promises.stream()
                                .collect(Collectors.toMap(Promise::node, Promise::broadcasts)));
        return peers.ask(node, share, new EntryRequest(id, sent));
    }

    private List<WriteRecord> answerShare(KeyRef id, boolean applied) {
        if (!applied) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "node '"
                            + CachePeers.node(peers.self())
                            + "' has the entry, but lags behind the invalidations; try again");
        }
        Optional<ReplicatedKeys> keys = keys(id);
        keys.ifPresent(
                found ->
                        found.share(
                                id.key(),
                                electorate.isMajority(peers.all()) ? 0 : electorate.rank()));
        return keys.map(found -> found.writes(id.key())).orElse(List.of());
    }

    /**
     * Waits for all nodes; fails unless a majority has kept its promise and has the write, if there
     * is one. Nodes that are no majority must all agree.
     */
    CompletableFuture<Void> confirm(List<String> nodes, KeyRef id, long ballot, boolean wrote) {
        Confirm request = new Confirm(id, ballot, wrote);
        return each(
                        nodes,
                        node ->
                                peers.ask(node, confirm, request)
                                        .handle((reply, failure) -> failure == null ? node : ""))
                .thenAccept(
                        agreed -> {
                            if (!agreed.equals(nodes) && !electorate.isMajority(agreed)) {
                                throw electorate.refusal(agreed);
                            }
                        });
    }

    private static <T> CompletableFuture<List<T>> each(
            List<String> nodes, Function<String, CompletableFuture<T>> ask) {
        List<CompletableFuture<T>> replies = nodes.stream().map(ask).toList();
        return Futures.allOf(replies)
                .thenApply(all -> replies.stream().map(CompletableFuture::join).toList());
    }

    private Promise answerPrepare(Prepare request) {
        KeyRef id = request.id;
        long fingerprint = request.fingerprint;

        boolean unfinished = promise(id, request.ballot);
        // Before the writes: a copy that is shared meanwhile is then among them.
        boolean hasCopy = keys(id).filter(keys -> keys.hasCopy(id.key())).isPresent();
        Optional<ReplicatedKeys> differing =
                keys(id).filter(
                                keys ->
                                        fingerprint == 0
                                                || keys.fingerprint(id.key()) != fingerprint);
        // In this order: a write that counts as held is among the writes, or forgotten.
        VectorClock held = differing.map(ReplicatedKeys::held).orElse(VectorClock.ZERO);
        List<WriteRecord> writes = differing.map(keys -> keys.writes(id.key())).orElse(List.of());
        return new Promise(
                peers.self(),
                peers.broadcasts(),
                hasCopy,
                unfinished,
                writes,
                differing.map(keys -> keys.memory(held)));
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

    private synchronized Nothing answerConfirm(Confirm request) {
        KeyRef id = request.id;
        long ballot = request.ballot;
        boolean missesWrite =
                request.wrote && keys(id).filter(keys -> keys.time(id.key()) >= ballot).isEmpty();
        if (missesWrite || !promised.remove(id, ballot)) {
            throw overtaken();
        }
        return Nothing.VALUE;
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
