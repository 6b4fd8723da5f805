package io.mpreg.engine.rpc.search;

import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.registry.spi.StoredWork;
import io.mpreg.engine.rpc.archive.ArchiveBlock;
import io.mpreg.engine.rpc.archive.IdHash;
import io.mpreg.engine.rpc.durable.QueuedCalls;
import io.mpreg.engine.rpc.run.RequestIdentity;
import io.mpreg.engine.rpc.workflow.OutgoingMoves;
import io.mpreg.wire.form.FieldTypes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a node that is away may have a workflow of an id, so that its repetition is refused
 * and other workflows are not. Each node keeps hashes of its ids in the catalog, and the members
 * keep them when it is lost. For members without that copy, the registry marks the nodes that have
 * any.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RequestIds {
    private static final String KIND = "workflow ids";

    /** The key that says that the others are complete. */
    private static final String COMPLETE = "";

    private static final Duration REFRESH = Duration.ofMinutes(1);
    private static final byte[] NONE = {};

    /** The answer of one member about the nodes of which it has a copy. */
    record Holders(List<String> possible, List<String> excluded) {}

    private static final MemberQuestion<String, Holders> HOLDERS =
            MemberQuestion.of(
                            FrameType.WORKFLOW_HOLDERS,
                            BodyCodec.of(FieldTypes.TEXT),
                            BodyCodec.of(Holders.class))
                    .in(Lane.CALLS);

    private record Copy(Member of, Map<String, byte[]> buckets) {}

    private final Cluster cluster;
    private final QueuedCalls own;
    private final ArchivedIds archived;
    private final Consumer<Consumer<String>> claimed;
    private final Map<String, Copy> copies = new ConcurrentHashMap<>();

    /** The copies of the nodes that were lost in a minority. They may lack newer ids. */
    private final Map<String, Copy> outdated = new ConcurrentHashMap<>();

    final WorkMark mark;

    // Guarded by this.
    private final Map<String, byte[]> published = new HashMap<>();
    private boolean leaving;

    /** The count of the store's moves at the last review. */
    private long moved;

    /**
     * Publishes the ids of this node.
     *
     * @param claimed passes on those that are being submitted
     */
    RequestIds(
            Cluster cluster,
            QueuedCalls own,
            MemoryAccount memory,
            Consumer<Consumer<String>> claimed) {
        this.cluster = cluster;
        this.own = own;
        this.archived = new ArchivedIds(cluster, own::archive, memory);
        this.claimed = claimed;
        this.mark = new WorkMark(cluster);
        cluster.catalog().watch(KIND, this::changed);
        cluster.onLost(member -> forgetIfCutOff());
        cluster.questions().answer(HOLDERS, id -> holders(currentCopies(), id));
        refresh();
        cluster.workers()
                .repeat(
                        REFRESH,
                        () -> {
                            refresh();
                            archived.review();
                        });
    }

    private static String bucket(String id) {
        return Integer.toString(IdHash.of(id).bucket(), Character.MAX_RADIX);
    }

    private static int hash(String id) {
        return IdHash.of(id).sum();
    }

    private boolean has(Copy copy, String id) {
        IdHash hash = IdHash.of(id);
        return hash.isIn(copy.buckets.getOrDefault(bucket(id), NONE))
                || archived.has(copy.of.node(), hash);
    }

    /** Publishes an id, or those of a block that has moved here. */
    synchronized void add(String id) {
        if (ArchiveBlock.isBlockId(id)) {
            archived.publish();
        }
        String key = bucket(id);
        byte[] known = published.getOrDefault(key, NONE);
        if (!IdHash.of(id).isIn(known)) {
            publish(
                    key,
                    ByteBuffer.allocate(known.length + Integer.BYTES)
                            .put(known)
                            .putInt(hash(id))
                            .array());
        }
        mark.set(Optional.of(StoredWork.OPEN));
    }

    /** Marks this node, and completes when the members know that. */
    synchronized CompletableFuture<?> markNow() {
        mark.set(Optional.of(StoredWork.OPEN));
        return known();
    }

    /** Completes when the members know the ids that were added. */
    CompletableFuture<?> known() {
        return CompletableFuture.allOf(mark.written(), cluster.catalog().propagated());
    }

    private void publish(String key, byte[] hashes) {
        if (!Arrays.equals(published.put(key, hashes), hashes)) {
            cluster.catalog().put(KIND, key, hashes);
        }
    }

    /** Follows a round of moves. It also marks a node whose workflows have generated ids. */
    synchronized void review(boolean leaves) {
        long count = own.outgoing().map(OutgoingMoves::moved).orElse(0L);
        if (count != moved || leaves != leaving) {
            moved = count;
            leaving = leaves;
            refresh();
        } else if (hasOpen()) {
            mark.set(Optional.of(StoredWork.OPEN));
        }
    }

    private boolean hasOpen() {
        return own.outgoing().filter(OutgoingMoves::hasOpen).isPresent();
    }

    /** Drops the ids whose results have gone, and the mark with the last of them. */
    private synchronized void refresh() {
        Map<String, IntStream.Builder> buckets = new HashMap<>();
        Consumer<String> sink =
                id -> buckets.computeIfAbsent(bucket(id), any -> IntStream.builder()).add(hash(id));
        StoredWork work;
        boolean hasArchive;
        try {
            claimed.accept(sink);
            work =
                    leaving && buckets.isEmpty() && !hasOpen()
                            ? new StoredWork(own.keepsResultsFor())
                            : StoredWork.OPEN;
            own.forEachId(sink);
            // The members hear of a new block before its ids leave the buckets.
            hasArchive = archived.publish();
        } catch (MpregException unreadable) {
            return;
        }
        mark.set(buckets.isEmpty() && !hasArchive ? Optional.empty() : Optional.of(work));
        published.keySet().forEach(key -> buckets.putIfAbsent(key, IntStream.builder()));
        buckets.forEach(
                (key, hashes) -> publish(key, IdHash.pack(hashes.build().sorted().toArray())));
        publish(COMPLETE, NONE);
    }

    /** Removes the mark of a node that has handed everything over. */
    CompletableFuture<?> handedOver() {
        refresh();
        return known();
    }

    /* An entry goes only with its member. */
    private void changed(Member owner, String key, byte @Nullable [] value) {
        if (value != null) {
            outdated.remove(owner.node());
            copies.compute(
                            owner.node(),
                            (node, known) ->
                                    known != null && known.of.equals(owner)
                                            ? known
                                            : new Copy(owner, new ConcurrentHashMap<>()))
                    .buckets
                    .put(key, value);
        }
    }

    /* The nodes that a minority has lost may go on without it. */
    private void forgetIfCutOff() {
        if (isMinority(node -> cluster.member(node).isPresent())) {
            copies.forEach(
                    (node, copy) -> {
                        if (cluster.member(node).isEmpty()) {
                            outdated.put(node, copy);
                            copies.remove(node, copy);
                        }
                    });
        }
    }

    /* A partner is lost before the vote is won. But a node that casts has missed none of its turns. */
    private Map<String, Copy> currentCopies() {
        Quorum quorum = cluster.standing().quorum();
        if (!quorum.casts()) {
            return copies;
        }
        Map<String, Copy> all = new HashMap<>(outdated);
        all.keySet().retainAll(quorum.voters());
        all.putAll(copies);
        return all;
    }

    /* Without a seat, the half with the lowest voter counts as the larger of two. */
    private boolean isMinority(Predicate<String> nodes) {
        Quorum quorum = cluster.standing().quorum();
        Set<String> voters = quorum.voters();
        if (voters.isEmpty() || quorum.isMajority(voters.stream().filter(nodes).toList())) {
            return false;
        }
        return quorum.isSeated()
                || quorum.isMajority(voters.stream().filter(nodes.negate()).toList())
                || !nodes.test(Collections.min(voters));
    }

    /** Yields what the members last heard of the nodes with an id, however outdated that is. */
    CompletableFuture<Holders> lastKnown(String id) {
        return cluster.questions()
                .askAll(HOLDERS, id)
                .thenApply(
                        answers -> {
                            Holders known = holders(outdated, id);
                            answers.stream()
                                    .forEach(
                                            one -> {
                                                known.possible.addAll(one.possible);
                                                known.excluded.addAll(one.excluded);
                                            });
                            return known;
                        });
    }

    private Holders holders(Map<String, Copy> copies, String id) {
        Holders known = new Holders(new ArrayList<>(), new ArrayList<>());
        copies.forEach(
                (node, copy) -> {
                    if (copy.buckets.containsKey(COMPLETE)
                            && (archived.isWhole(node) || has(copy, id))) {
                        (has(copy, id) ? known.possible : known.excluded).add(node);
                    }
                });
        return known;
    }

    /** Returns those of some nodes that had an id when this node last heard of them. */
    List<String> knownToHave(Set<String> nodes, String id) {
        return nodes.stream().filter(node -> isKnownToHave(node, id)).toList();
    }

    boolean isKnownToHave(String node, String id) {
        Copy copy = copies.getOrDefault(node, outdated.get(node));
        return (copy != null && has(copy, id))
                || RequestIdentity.nodeOf(id).equals(Optional.of(node));
    }

    /** Yields those of some nodes that may have an id. */
    CompletableFuture<List<String>> mayHave(Set<String> nodes, String id) {
        if (nodes.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        // A node that was just cut off is still current for a moment.
        return cluster.questions()
                .askAll(HOLDERS, id)
                .thenApply(
                        answers ->
                                isMinority(answers.byNode()::containsKey)
                                        ? List.copyOf(nodes)
                                        : nodes.stream()
                                                .filter(node -> mayHave(node, id, answers))
                                                .toList());
    }

    private boolean mayHave(String node, String id, MemberAnswers<Holders> answers) {
        if (RequestIdentity.nodeOf(id).equals(Optional.of(node))
                || answers.stream().anyMatch(one -> one.possible.contains(node))) {
            return true;
        }
        return answers.stream().noneMatch(one -> one.excluded.contains(node)) && mark.isOn(node);
    }
}
