package io.mpreg.engine.consensus.raft;

import io.mpreg.api.spi.Backoff;
import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.Finding;
import io.mpreg.engine.consensus.spi.GroupStatus;
import io.mpreg.engine.consensus.spi.LogEnd;
import io.mpreg.engine.consensus.spi.MachineFiles;
import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.engine.consensus.spi.Placement;
import io.mpreg.engine.consensus.spi.ReplicaId;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.consensus.spi.ReplicatedMachine;
import io.mpreg.engine.time.DedicatedLoop;
import io.mpreg.wire.bin.BinaryReader;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This node's replica of a group. After a failure it starts again from its log.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #start} and {@link #fetch} block.
 */
public final class RaftReplica {
    private static final Backoff RESTARTS = new Backoff(1_000, 64_000);

    private static final Logger LOG = System.getLogger(RaftReplica.class.getName());

    /** The length of a run after which earlier failures no longer lengthen the pause. */
    private static final Duration RECOVERED = Duration.ofMinutes(1);

    private static final Duration ROOM_CHECK = Duration.ofSeconds(1);

    private final ReplicaHost host;
    private final ReplicaLog log;
    private final LogHistory history;
    private final ReplicatedMachine machine;
    private final DedicatedLoop thread;
    private final ReplicaVote vote;
    private final ReplicaInbox inbox = new ReplicaInbox();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile @Nullable RaftRun run;
    private volatile boolean failsRepeatedly;
    private int failures;
    private long startedAt;
    private boolean leaving;
    private Runnable leaveVote = () -> {};

    public RaftReplica(ReplicaHost host, ReplicaLog log, ReplicatedMachine machine) {
        this.host = host;
        this.log = log;
        this.history = new LogHistory(log);
        this.machine = machine;
        this.thread = new DedicatedLoop(host.platform(), host.cluster().allowsThreads());
        this.vote = new ReplicaVote(host.cluster(), log.identity().size());
        LibraryLog.quieten();
    }

    public ReplicaIdentity identity() {
        return log.identity();
    }

    /**
     * Restores the machine on the calling thread, and starts the replica. It must be the first
     * call.
     */
    public void start(Runnable register) {
        thread.executeHere(
                () -> {
                    register.run();
                    leaveVote = host.cluster().witness().join(identity().group(), vote);
                    restart();
                });
    }

    private void restart() {
        startedAt = host.platform().clock().nanos();
        try {
            if (log.isSeceding()) {
                SoleVoter.secede(log, identity().group());
            }
            run = new RaftRun(host, log, history, machine, vote, thread, this::failed);
            if (leaving) {
                var unused = run.leave();
            }
            run.start();
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    private void failed(Throwable cause) {
        run = null;
        if (host.platform().clock().nanos() - startedAt > RECOVERED.toNanos()) {
            failures = 0;
        }
        failsRepeatedly = failures > 0;
        Duration pause = RESTARTS.pause(failures++);
        // The log comes last, since it may run out of memory too.
        restartAfter(pause, log.isFull());
        LOG.log(
                Logger.Level.ERROR,
                "MPREG-3001: the replica of group "
                        + identity().group()
                        + " has failed, and starts again in "
                        + pause.toSeconds()
                        + " s",
                cause);
    }

    /* The pause of a replica with a full disk ends as soon as there is room. */
    private void restartAfter(Duration pause, boolean full) {
        Duration step = full && pause.compareTo(ROOM_CHECK) > 0 ? ROOM_CHECK : pause;
        host.platform()
                .timers()
                .schedule(
                        step,
                        () -> {
                            if (step.equals(pause) || !log.isFull()) {
                                thread.execute(this::restart);
                            } else {
                                restartAfter(pause.minus(step), true);
                            }
                        });
    }

    /** Handles a frame of a given size, or drops it if too many wait. */
    public void receive(ReplicaId from, BinaryReader in, int size) {
        if (inbox.isFull()) {
            host.dropped().increment();
            return;
        }
        inbox.add(RaftFrame.read(in, identity().group(), from), size);
        thread.execute(
                () -> {
                    RaftFrame frame = inbox.take();
                    if (frame != null && run != null) {
                        run.receive(frame);
                    }
                });
    }

    /** Reports that the node of another member does not have it. */
    public void unknown(ReplicaId member) {
        thread.execute(
                () -> {
                    if (run != null) {
                        run.unknown(member);
                    }
                });
    }

    /**
     * Sets whether the group is of no use, and cannot be led again. It then holds up no failover.
     */
    public void abandoned(boolean now) {
        vote.abandoned(now);
    }

    public ReplicaCondition condition() {
        RaftRun now = run;
        return now == null ? ReplicaCondition.STARTING : now.condition();
    }

    /** Compares the log that another replica announces with this one. */
    public Finding inspect(GroupStatus other) {
        if (hasDiverged() || history.contradicts(other.history(), Long.MAX_VALUE)) {
            return Finding.RESTORED;
        }
        boolean replaces = !other.members().contains(identity().self());
        return history.doubts(other.history(), Long.MAX_VALUE, replaces)
                ? host.age().inspect(other.nodes())
                : Finding.INTACT;
    }

    /** Takes the replica out of its group, because the cluster goes on with another log. */
    public void diverge() {
        history.diverge();
    }

    /** Returns whether the replica stands still, so that its leader overwrites nothing. */
    public boolean hasDiverged() {
        return history.hasDiverged();
    }

    /** Returns whether the replica is down, and a new start has not helped. */
    public boolean isBroken() {
        return run == null && failsRepeatedly;
    }

    /**
     * Applies the whole log, committed or not, to another machine, and returns its image; empty if
     * the log cannot be read.
     */
    public CompletableFuture<Optional<MachineImage>> replay(ReplicatedMachine other) {
        return CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                other.restore(
                                        MachineImage.read(
                                                BinaryReader.record(log.snapshotBytes())));
                                log.entries().stream()
                                        .filter(
                                                entry ->
                                                        entry.index() > log.snapshotIndex()
                                                                && entry.kind()
                                                                        == EntryContent.Kind
                                                                                .COMMANDS)
                                        .forEach(
                                                entry ->
                                                        other.apply(
                                                                entry.index(), log.body(entry)));
                                return other.snapshot();
                            } finally {
                                other.close(false);
                            }
                        },
                        thread)
                .thenApply(Optional::of)
                .applyToEither(closed.thenApply(stopped -> Optional.empty()), image -> image)
                .exceptionally(failure -> Optional.empty());
    }

    /** Stops the replica, whose disk is about to be set aside. */
    public CompletableFuture<Void> abandon() {
        return close(false, log::abandon);
    }

    /** Answers a request for attachments. */
    public List<Attachment> fetch(List<Long> refs) {
        return SnapshotFetch.answer(log, refs);
    }

    /** Answers a request for a block of a file, which a worker reads. */
    public CompletableFuture<MachineFiles.Block> export(int file, long from) {
        return CompletableFuture.supplyAsync(() -> machine.files().export(file, from), thread)
                .thenApplyAsync(Supplier::get, host.cluster().workers());
    }

    /** Replicates a placement; the result is false unless this replica leads until that is done. */
    public CompletableFuture<Boolean> place(Placement placement) {
        return CompletableFuture.supplyAsync(
                        () ->
                                Optional.ofNullable(run)
                                        .flatMap(now -> now.place(placement))
                                        .orElseThrow(),
                        thread)
                .thenCompose(stored -> stored.thenApply(any -> true))
                .exceptionally(failure -> false);
    }

    /** Hands over the leadership, if the replica has it, and seeks it no more. */
    public CompletableFuture<Void> leave() {
        return CompletableFuture.completedFuture(true)
                .thenComposeAsync(
                        any -> {
                            leaving = true;
                            return run == null
                                    ? CompletableFuture.completedFuture(null)
                                    : run.leave();
                        },
                        thread);
    }

    /** Undoes {@link #leave}. */
    public void stay() {
        thread.execute(
                () -> {
                    leaving = false;
                    Optional.ofNullable(run).ifPresent(RaftRun::stay);
                });
    }

    /** Returns the term and the index of the log's end; zeros while the replica has failed. */
    public CompletableFuture<LogEnd> end() {
        return CompletableFuture.supplyAsync(
                () -> run == null ? new LogEnd(0, 0) : run.end(), thread);
    }

    /** Stops the replica, and returns its log as the only one of a new group. */
    public CompletableFuture<ReplicaLog> secede(String group) {
        return close(false, machine.files()::rewind)
                .thenApplyAsync(
                        stopped -> {
                            SoleVoter.secede(log, group);
                            return log;
                        },
                        host.cluster().workers());
    }

    /** Stops the replica, and returns its log. */
    public CompletableFuture<ReplicaLog> stop() {
        return close(false).thenApply(stopped -> log);
    }

    /** Stops the replica, and deletes its data if it is {@code removed} from its group. */
    public CompletableFuture<Void> close(boolean removed) {
        // The log goes first: files without a log are garbage, a log without files is damaged.
        return close(removed, removed ? log::delete : () -> {});
    }

    private CompletableFuture<Void> close(boolean removed, Runnable lastWrite) {
        thread.execute(
                () -> {
                    thread.stop();
                    leaveVote.run();
                    try {
                        if (run != null) {
                            run.stop();
                        }
                        try {
                            lastWrite.run();
                        } finally {
                            machine.close(removed);
                        }
                        closed.complete(null);
                    } catch (RuntimeException | Error e) {
                        closed.completeExceptionally(e);
                    }
                });
        return closed;
    }
}
