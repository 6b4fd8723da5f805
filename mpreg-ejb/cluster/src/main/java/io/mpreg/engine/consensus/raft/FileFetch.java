package io.mpreg.engine.consensus.raft;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.consensus.microraft.LibraryNode;
import io.mpreg.engine.consensus.spi.MachineFiles;
import io.mpreg.engine.consensus.spi.MachineFiles.Block;
import io.mpreg.engine.consensus.spi.MachineFiles.Range;
import java.lang.System.Logger;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/**
 * Copies ranges of the {@link MachineFiles} from another replica, one block at a time. The files
 * are its only lasting state, so a later fetch goes on where an earlier one has ended. For a block
 * with damage it asks the other replicas too, and takes the best answer.
 *
 * <p><b>Threads.</b> Used by the replica's thread.
 */
final class FileFetch {
    private static final Logger LOG = System.getLogger(FileFetch.class.getName());

    private final Cluster cluster;
    private final String group;
    private final LibraryNode node;
    private final MachineFiles files;
    private boolean asking;

    private record Job(
            Member source,
            ArrayDeque<Range> ranges,
            Runnable onComplete,
            ObjLongConsumer<Range> onLack) {}

    FileFetch(Cluster cluster, String group, LibraryNode node, MachineFiles files) {
        this.cluster = cluster;
        this.group = group;
        this.node = node;
        this.files = files;
    }

    boolean isRunning() {
        return asking;
    }

    /**
     * Starts a fetch, unless one runs. It ends without a word if the source is silent or this disk
     * is full.
     *
     * @param onLack gets the range that the source cannot serve, with {@link Block#heldFrom}
     */
    void start(
            String source, List<Range> ranges, Runnable onComplete, ObjLongConsumer<Range> onLack) {
        Optional<Member> member = cluster.member(source);
        if (!asking && member.isPresent()) {
            ask(new Job(member.get(), new ArrayDeque<>(ranges), onComplete, onLack));
        }
    }

    private void ask(Job job) {
        Range range = job.ranges.poll();
        if (range == null) {
            job.onComplete.run();
        } else if (!files.isFull()) {
            asking = true;
            ask(job.source, range, block -> received(job, range, block));
        }
    }

    private void ask(Member source, Range range, Consumer<Optional<Block>> then) {
        ConsensusProtocol.WantedBlock wanted =
                new ConsensusProtocol.WantedBlock(group, range.file(), range.from());
        var unused =
                cluster.questions()
                        .ask(source, ConsensusProtocol.FILES, wanted)
                        .thenApply(Optional::of)
                        .exceptionally(this::failed)
                        .thenAccept(block -> node.submit(() -> then.accept(block)));
    }

    private Optional<Block> failed(Throwable cause) {
        LOG.log(Logger.Level.DEBUG, "a block of group " + group + " has not come", cause);
        return Optional.empty();
    }

    private void received(Job job, Range range, Optional<Block> block) {
        if (block.isEmpty()) {
            asking = false;
            return;
        }
        List<Member> others =
                node.remoteMembers().stream()
                        .flatMap(other -> cluster.member(RaftMember.nodeOf(other)).stream())
                        .filter(other -> !other.equals(job.source))
                        .toList();
        improve(job, range, block.get(), others.iterator());
    }

    private void improve(Job job, Range range, Block best, Iterator<Member> others) {
        if (best.lost() == 0 || !others.hasNext()) {
            store(job, range, best);
            return;
        }
        Predicate<Block> better = block -> block.records().length > 0 && block.lost() < best.lost();
        ask(
                others.next(),
                range,
                block -> improve(job, range, block.filter(better).orElse(best), others));
    }

    private void store(Job job, Range range, Block block) {
        asking = false;
        long next = files.accept(range, block);
        if (next == range.from()) {
            job.onLack.accept(range, block.heldFrom());
            return;
        }
        if (next < range.to()) {
            job.ranges.push(new Range(range.file(), next, range.to()));
        }
        ask(job);
    }
}
