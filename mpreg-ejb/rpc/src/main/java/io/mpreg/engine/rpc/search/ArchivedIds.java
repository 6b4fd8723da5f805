package io.mpreg.engine.rpc.search;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.rpc.archive.IdHash;
import io.mpreg.engine.rpc.archive.ResultArchive;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.wire.bin.BinaryReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The copies of the hashes of other nodes' archived ids. There may be millions, which are too many
 * for the catalog. So that has only the version of each archive, and the members fetch the hashes.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
final class ArchivedIds {
    private static final String KIND = "archived workflow ids";
    private static final int PAGE_BUCKETS = 16;
    private static final BodyCodec<Long> NUMBER =
            BodyCodec.binary((number, out) -> out.number(number), BinaryReader::number);

    /** The question for the buckets from a number on. */
    private static final MemberQuestion<Long, List<byte[]>> PAGE =
            MemberQuestion.of(
                            FrameType.WORKFLOW_ARCHIVED_IDS,
                            NUMBER,
                            BodyCodec.<List<byte[]>>binary(
                                    (page, out) -> out.list(page, (sums, to) -> to.sized(sums)),
                                    in -> in.list(BinaryReader::sized)))
                    .in(Lane.BULK);

    private record Version(Member of, long number) {}

    private record Copy(Version version, List<byte[]> buckets) {}

    private final Cluster cluster;
    private final Supplier<Optional<ResultArchive>> own;
    private final MemoryAccount memory;
    private final Object publishing = new Object();

    // Guarded by this.
    private final Map<String, Version> announced = new HashMap<>();
    private final Map<String, Copy> copies = new HashMap<>();
    private final Set<String> fetching = new HashSet<>();

    ArchivedIds(Cluster cluster, Supplier<Optional<ResultArchive>> own, MemoryAccount memory) {
        this.cluster = cluster;
        this.own = own;
        this.memory = memory;
        cluster.questions().answer(PAGE, this::page);
        cluster.catalog()
                .watch(
                        KIND,
                        (member, key, value) -> {
                            if (value != null) {
                                changed(new Version(member, NUMBER.read(value)));
                            }
                        });
    }

    /** Announces the version of this node's archive, and returns whether that has any id. */
    boolean publish() {
        synchronized (publishing) {
            long version = own.get().map(ResultArchive::version).orElse(0L);
            cluster.catalog().put(KIND, "", NUMBER.write(version));
            return version != 0;
        }
    }

    private List<byte[]> page(long from) {
        ResultArchive archive = own.get().orElseThrow(OpenRequests::stopping);
        return IntStream.range((int) from, (int) from + PAGE_BUCKETS)
                .mapToObj(archive::sums)
                .map(IdHash::pack)
                .toList();
    }

    private synchronized void changed(Version version) {
        String node = version.of.node();
        if (version.number == 0) {
            drop(node);
        } else {
            announced.put(node, version);
            fetch(node);
        }
    }

    /** Repeats the fetches that have failed, and drops the copies of forgotten nodes. */
    void review() {
        Set<String> nodes = cluster.standing().nodes();
        boolean current = cluster.standing().isCurrent();
        synchronized (this) {
            for (String node : List.copyOf(announced.keySet())) {
                if (current && !nodes.contains(node)) {
                    dropCopy(node);
                } else {
                    fetch(node);
                }
            }
        }
    }

    private void drop(String node) {
        announced.remove(node);
        dropCopy(node);
    }

    private void dropCopy(String node) {
        Optional.ofNullable(copies.remove(node))
                .ifPresent(copy -> memory.release(size(copy.buckets)));
    }

    private static long size(List<byte[]> buckets) {
        return buckets.stream().mapToLong(sums -> sums.length).sum();
    }

    private void fetch(String node) {
        Version version = announced.get(node);
        if (version != null && !isWhole(node) && fetching.add(node)) {
            List<byte[]> buckets = new ArrayList<>();
            CompletableFuture<Boolean> fits = CompletableFuture.completedFuture(true);
            for (int i = 0; i < IdHash.BUCKETS; i += PAGE_BUCKETS) {
                fits =
                        fits.thenComposeAsync(
                                room ->
                                        !room
                                                ? CompletableFuture.completedFuture(false)
                                                : cluster.questions()
                                                        .ask(
                                                                version.of,
                                                                PAGE,
                                                                (long) buckets.size())
                                                        .thenApply(
                                                                page ->
                                                                        memory.reserve(size(page))
                                                                                && buckets.addAll(
                                                                                        page)),
                                cluster.workers());
            }
            var unused = fits.whenComplete((room, failure) -> fetched(new Copy(version, buckets)));
        }
    }

    private synchronized void fetched(Copy copy) {
        String node = copy.version.of.node();
        fetching.remove(node);
        if (copy.buckets.size() == IdHash.BUCKETS && announced.containsKey(node)) {
            dropCopy(node);
            copies.put(node, copy);
            fetch(node);
        } else {
            memory.release(size(copy.buckets));
        }
    }

    /** Returns whether {@link #has} knows all archived ids that a node has announced. */
    synchronized boolean isWhole(String node) {
        return Optional.ofNullable(copies.get(node))
                .map(Copy::version)
                .equals(Optional.ofNullable(announced.get(node)));
    }

    synchronized boolean has(String node, IdHash id) {
        Copy copy = copies.get(node);
        return copy != null && id.isIn(copy.buckets.get(id.bucket()));
    }
}
