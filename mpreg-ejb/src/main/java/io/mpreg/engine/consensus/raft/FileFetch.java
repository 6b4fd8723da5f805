package io.mpreg.engine.consensus.raft;

import io.microraft.impl.RaftNodeImpl;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.consensus.spi.MachineFiles;
import io.mpreg.engine.consensus.spi.MachineFiles.Block;
import io.mpreg.engine.consensus.spi.MachineFiles.Range;
import java.lang.System.Logger;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies ranges of the {@link MachineFiles} from another replica, one block at a time. The files
 * are its only lasting state, so a later fetch goes on where an earlier one has ended.
 *
 * <p><b>Threads.</b> Used by the replica's thread.
 */
final class FileFetch {
    private static final Logger LOG = System.getLogger(FileFetch.class.getName());

    private final Cluster cluster;
    private final String group;
    private final RaftNodeImpl node;
    private final MachineFiles files;
    private boolean asking;

    private record Job(
            Member source,
            ArrayDeque<Range> ranges,
            Runnable onComplete,
            ObjLongConsumer<Range> onLack) {}

    FileFetch(Cluster cluster, String group, RaftNodeImpl node, MachineFiles files) {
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
            var unused =
                    cluster.questions()
                            .ask(
                                    job.source,
                                    ConsensusProtocol.FILES,
                                    new ConsensusProtocol.WantedBlock(
                                            group, range.file(), range.from()))
                            .whenComplete(
                                    (block, failure) ->
                                            node.getExecutor()
                                                    .submit(
                                                            () ->
                                                                    received(
                                                                            job, range, block,
                                                                            failure)));
        }
    }

    private void received(
            Job job, Range range, @Nullable Block block, @Nullable Throwable failure) {
        asking = false;
        if (block == null) {
            LOG.log(Logger.Level.DEBUG, "a block of group " + group + " has not come", failure);
            return;
        }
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
