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
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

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
     * @param reserved the earlier ballot, if it was only reserved; otherwise 0
     */
    record Promise(
            String node,
            long broadcasts,
            boolean hasCopy,
            boolean unfinished,
            List<WriteRecord> writes,
            Optional<RegionMemory> memory,
            long reserved) {

        /**
         * Returns whether an earlier ballot may have written, given one that is known to be unused.
         */
        boolean isUnfinished(long unused) {
            return unfinished && (reserved == 0 || reserved != unused);
        }

        /** Returns whether the node has no record of the key. */
        boolean lacksKey() {
            return writes.isEmpty() && memory.isPresent();
        }

        void write(BinaryWriter out, long now) {
            out.text(node).number(broadcasts).flag(hasCopy).flag(unfinished);
            WriteRecordCodec.write(out, writes, now);
            out.flag(memory.isPresent());
            memory.ifPresent(known -> known.write(out));
            out.fixed(reserved);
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
                            : Optional.empty(),
                    in.hasMoreFields() ? in.fixed() : 0);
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

    /**
     * A request to confirm a ballot.
     *
     * @param next the ballot to reserve for the key's next change; 0 for none, as earlier releases
     *     mean
     * @param latest the time of the key's latest write on the requesting node
     */
    record Confirm(KeyRef id, long ballot, boolean wrote, long next, long latest) {
        void write(BinaryWriter out) {
            WriteRecordCodec.write(out, id).fixed(ballot).flag(wrote).fixed(next).fixed(latest);
        }

        static Confirm read(BinaryReader in) {
            return new Confirm(
                    WriteRecordCodec.keyRef(in),
                    in.fixed(),
                    in.flag(),
                    in.hasMoreFields() ? in.fixed() : 0,
                    in.hasMoreFields() ? in.fixed() : 0);
        }
    }

    /**
     * The reply to a {@link Confirm}. The order is that of the protocol; the worst of all nodes
     * counts.
     */
    enum Confirmation {
        /** The next ballot is reserved, and the node has the same latest write. */
        RESERVED,
        /**
         * The node has not reserved the ballot, or has not answered. Earlier releases send no byte.
         */
        PLAIN,
        /** The node has a write of the key that the requesting one does not know. */
        DIFFERING;

        static final BodyCodec<Confirmation> CODEC =
                new BodyCodec<>(
                        one -> new byte[] {(byte) one.ordinal()},
                        body ->
                                body.length > 0 && body[0] >= 0 && body[0] < values().length
                                        ? values()[body[0]]
                                        : PLAIN);
    }

    private final ClusterPeers peers;
    private final Regions regions;
    private final Electorate electorate;
    private final MemberQuestion<Prepare, Promise> prepare;
    private final MemberQuestion<EntryRequest, List<WriteRecord>> share;
    private final MemberQuestion<Confirm, Confirmation> confirm;
    private final MemberQuestion<KeyRef, ReservedBallots.Recalled> recall;
    private final ReservedBallots reservations;
    private final Map<KeyRef, Long> promised = RecentMap.lastAdded(MAX_PROMISES);

    /** Creates the promises of a node, which waits up to a timeout for each answer of another. */
    KeyPromises(
            ClusterPeers peers,
            Regions regions,
            ReservedBallots reservations,
            Clock clock,
            Duration timeout) {
        this.reservations = reservations;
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
                                Confirmation.CODEC)
                        .within(timeout);
        recall =
                ClusterPeers.question(
                                FrameType.CACHE_RECALL,
                                BodyCodec.<KeyRef>binary(
                                        (id, out) -> WriteRecordCodec.write(out, id),
                                        WriteRecordCodec::keyRef),
                                ReservedBallots.Recalled.CODEC)
                        .within(timeout);
        peers.answer(recall, (from, id) -> reservations.recall(id));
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
                (from, request) ->
                        CompletableFuture.completedFuture(answerConfirm(from.toString(), request)));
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
     * is one. Nodes that are no majority must all agree. A node that began as a majority by the
     * casting vote must still cast, because its marks may lack a later write.
     */
    CompletableFuture<Confirmation> confirm(
            List<String> nodes, boolean provisional, Confirm request) {
        return each(
                        nodes,
                        node ->
                                peers.ask(node, confirm, request)
                                        .handle((reply, failure) -> Optional.ofNullable(reply)))
                .thenApply(
                        replies -> {
                            List<String> agreed =
                                    IntStream.range(0, nodes.size())
                                            .filter(i -> replies.get(i).isPresent())
                                            .mapToObj(nodes::get)
                                            .toList();
                            boolean waived =
                                    agreed.equals(nodes) && (provisional || !electorate.isSeated());
                            if (!waived && !electorate.isMajority(agreed)) {
                                throw electorate.refusal(agreed);
                            }
                            return Collections.max(
                                    replies.stream()
                                            .map(reply -> reply.orElse(Confirmation.PLAIN))
                                            .toList());
                        });
    }

    /**
     * Asks the holder of a key's reserved ballot to give it up. A silent holder has told nothing.
     */
    CompletableFuture<ReservedBallots.Recalled> recall(
            KeyRef id, Optional<ReservedBallots.Reserved> ballot) {
        return ballot.map(
                        known ->
                                peers.ask(known.holder(), recall, id)
                                        .exceptionally(silent -> ReservedBallots.Recalled.NOTHING))
                .orElseGet(
                        () -> CompletableFuture.completedFuture(ReservedBallots.Recalled.NOTHING));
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

        Replaced replaced = promise(id, request.ballot);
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
                replaced.unconfirmed != 0 || replaced.reserved != 0,
                writes,
                differing.map(keys -> keys.memory(held)),
                replaced.reserved);
    }

    /**
     * The promise that a new one replaces: of an unconfirmed ballot, or of a reserved one. 0 is
     * none.
     */
    private record Replaced(long unconfirmed, long reserved) {}

    private synchronized Replaced promise(KeyRef id, long ballot) {
        Replaced before = new Replaced(promised.getOrDefault(id, 0L), reservedBallot(id));
        if (Math.max(before.unconfirmed, before.reserved) >= ballot) {
            throw overtaken();
        }
        reservations.remove(id);
        promised.remove(id);
        promised.put(id, ballot);
        return before;
    }

    private long reservedBallot(KeyRef id) {
        return reservations.of(id).map(ReservedBallots.Reserved::ballot).orElse(0L);
    }

    private synchronized Confirmation answerConfirm(String from, Confirm request) {
        KeyRef id = request.id;
        long ballot = request.ballot;
        List<WriteRecord> writes = keys(id).map(keys -> keys.writes(id.key())).orElse(List.of());
        boolean missesWrite =
                request.wrote && writes.stream().noneMatch(write -> write.stamp().time() >= ballot);
        if (missesWrite || !(promised.remove(id, ballot) || reservedBallot(id) == ballot)) {
            throw overtaken();
        }
        if (request.next == 0) {
            reservations.remove(id);
            return Confirmation.PLAIN;
        }
        reservations.reserve(id, new ReservedBallots.Reserved(from, request.next));
        return writes.size() == 1 && writes.get(0).stamp().time() == request.latest
                ? Confirmation.RESERVED
                : Confirmation.DIFFERING;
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
