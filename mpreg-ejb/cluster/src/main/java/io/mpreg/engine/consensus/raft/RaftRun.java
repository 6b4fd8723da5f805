package io.mpreg.engine.consensus.raft;

import io.microraft.RaftConfig;
import io.microraft.RaftNode;
import io.microraft.RaftNodeStatus;
import io.microraft.RaftRole;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.RaftMessage;
import io.microraft.report.RaftGroupMembers;
import io.microraft.statemachine.StateMachine;
import io.mpreg.engine.consensus.log.EntryHandle;
import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.microraft.LibraryNode;
import io.mpreg.engine.consensus.spi.ElasticMachine;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.Finding;
import io.mpreg.engine.consensus.spi.GroupStatus;
import io.mpreg.engine.consensus.spi.LogEnd;
import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.engine.consensus.spi.Placement;
import io.mpreg.engine.consensus.spi.ReplicaId;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.consensus.spi.ReplicatedMachine;
import io.mpreg.engine.consensus.spi.TermSpan;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One MicroRaft node on a replica's log, from its start until the replica stops or fails.
 *
 * <p><b>Threads.</b> Used by the replica's thread, so MicroRaft's operations run within their
 * calls.
 */
final class RaftRun implements StateMachine, RaftNodeExecutor {
    private static final Logger LOG = System.getLogger(RaftRun.class.getName());
    private static final long LEADER_TIMEOUT_MS = 2_000;
    private static final int TICK_MS = 150;

    /** The tick of a group that carries no messages, and is idle nearly always. */
    private static final int SLOW_TICK_MS = 450;

    private static final RaftConfig CONFIG =
            RaftConfig.newBuilder()
                    .setLeaderElectionTimeoutMillis(400)
                    .setLeaderHeartbeatPeriodSecs(1)
                    .setLeaderHeartbeatTimeoutSecs(LEADER_TIMEOUT_MS / 1_000)
                    .setCommitCountToTakeSnapshot(16_384)
                    .setMaxPendingLogEntryCount(1_024)
                    .setAppendEntriesRequestBatchSize(512)
                    .setTransferSnapshotsFromFollowersEnabled(false)
                    .build();

    private final ReplicaHost host;
    private final ReplicaLog log;
    private final LogHistory history;
    private final ReplicatedMachine machine;
    private final Executor thread;
    private final Consumer<Throwable> onFailure;
    private final RunFailure failure = new RunFailure();
    private final Random random;
    private final RaftStorage storage;
    private final RaftLinks links;
    private final LibraryNode node;
    private final SnapshotFetch fetch;
    private final GapRepair repair;
    private final ElectionGuard guard;
    private final Seat seat;
    private final ReplicaVote vote;
    private volatile ReplicaCondition condition = ReplicaCondition.STARTING;
    private final SnapshotSchedule snapshots;
    private @Nullable LeaderTerm leading;
    private @Nullable GroupStatus announced;
    private Placement placement = Placement.NONE;
    private long booked;
    private long lastIndexAtTick;
    private boolean stopped;

    RaftRun(
            ReplicaHost host,
            ReplicaLog log,
            LogHistory history,
            ReplicatedMachine machine,
            ReplicaVote vote,
            Executor thread,
            Consumer<Throwable> onFailure) {
        this.vote = vote;
        this.host = host;
        this.log = log;
        this.history = history;
        this.machine = machine;
        this.thread = thread;
        this.onFailure = onFailure;
        ReplicaIdentity identity = log.identity();
        boolean fresh = log.vote().term() == 0;
        // MicroRaft takes time 0 for the last heartbeat, so a restarted replica keeps a lease that
        // it may have given.
        RaftClock clock =
                new RaftClock(host.platform().clock()::nanos, fresh ? LEADER_TIMEOUT_MS : 1);
        boolean firstLeader = fresh && identity.founders().get(0).equals(identity.self());
        random = new Random(host.tokens().getAsLong());
        storage =
                new RaftStorage(
                        log,
                        history,
                        machine,
                        failure,
                        () -> node().commitIndex(),
                        host.platform().clock()::nanos);
        links =
                new RaftLinks(
                        host,
                        log,
                        history,
                        machine.files(),
                        clock,
                        failure,
                        this::node,
                        this::askSeat,
                        firstLeader ? 0 : clock.millis() + LEADER_TIMEOUT_MS);
        node =
                new LibraryNode(
                        RaftNode.newBuilder()
                                .setGroupId(identity.group())
                                .setConfig(CONFIG)
                                .setRestoredState(storage.restore())
                                .setStore(storage)
                                .setTransport(links)
                                .setStateMachine(this)
                                .setExecutor(this)
                                .setRaftNodeReportListener(report -> failure.record(this::changed))
                                .setRandom(random)
                                .setClock(clock)
                                .build());
        FileFetch blocks = new FileFetch(host.cluster(), identity.group(), node, machine.files());
        fetch = new SnapshotFetch(host, log, node, links, machine.files(), blocks);
        guard = new ElectionGuard(node, host.age());
        seat = new Seat(host, node, guard);
        repair = new GapRepair(node, machine.files(), blocks);
        snapshots = new SnapshotSchedule(log, machine);
    }

    private LibraryNode node() {
        return node;
    }

    void start() {
        step(
                () -> {
                    if (log.snapshotIndex() == 0) {
                        machine.restore(null);
                    }
                    node.api().start().join();
                    log.entries().stream()
                            .filter(entry -> entry.index() > node.lastApplied())
                            .forEach(storage::preview);
                    vote.started(node);
                    tick();
                });
    }

    void receive(RaftFrame frame) {
        step(
                () -> {
                    Finding finding = inspect(frame);
                    if (history.hasDiverged() || finding == Finding.RESTORED) {
                        history.diverge();
                    } else if (finding == Finding.INTACT && guard.admits(frame)) {
                        deliver(frame);
                    }
                });
    }

    private Finding inspect(RaftFrame frame) {
        RaftMessage message = frame.message();
        if (!RaftFrame.isFromLeader(message)
                || (frame.history().isEmpty() && guard.hasCaughtUp())) {
            return Finding.INTACT;
        }
        List<TermSpan> theirs = frame.knownHistory();
        // A deposed leader may lack committed entries, so only its own committed ones count.
        long binding = message.getTerm() < node.term() ? frame.commitIndex() : Long.MAX_VALUE;
        if (history.contradicts(theirs, binding)) {
            return Finding.RESTORED;
        }
        if (history.doubts(theirs, binding, message instanceof InstallSnapshotRequest)) {
            return host.age().inspect(RaftMember.nodes(node.remoteMembers()));
        }
        return Finding.INTACT;
    }

    private void deliver(RaftFrame frame) {
        if (leading == null || !leading.followers.intercept(frame)) {
            fetch.deliver(frame);
        }
    }

    /* MicroRaft is in the middle of sending, so the answer is a task of its own. */
    private void askSeat(ReplicaId voter, RaftMessage request) {
        if (seat.answers(voter)) {
            submit(() -> Optional.ofNullable(seat.answer(voter, request)).ifPresent(this::deliver));
        }
    }

    /** Returns the condition at the last tick, on any thread. */
    ReplicaCondition condition() {
        return condition;
    }

    void unknown(ReplicaId member) {
        guard.unknown(new RaftMember(member));
        if (leading != null) {
            leading.followers.unknown(new RaftMember(member));
        }
    }

    /** Replicates a placement; empty unless this replica leads. */
    Optional<CompletableFuture<?>> place(Placement wanted) {
        return Optional.ofNullable(leading).map(term -> term.rules.place(wanted));
    }

    /**
     * Gives up the leadership until {@link #stay}; the result completes when the replica does not
     * lead.
     */
    CompletableFuture<Void> leave() {
        links.stopping = true;
        LeaderTerm term = leading;
        if (term == null) {
            return CompletableFuture.completedFuture(null);
        }
        step(() -> term.handOver(any -> true));
        return term.ended;
    }

    LogEnd end() {
        return node.end();
    }

    void stay() {
        links.stopping = false;
    }

    void stop() {
        stopped = true;
        vote.stopped();
        book(0);
        changed();
    }

    /**
     * Runs a task, then the work that it has made due. Any failure ends this run, since the state
     * is then unknown.
     */
    private void step(Runnable task) {
        if (stopped) {
            return;
        }
        failure.unlessFailed(task);
        failure.unlessFailed(history.hasDiverged() ? this::stop : this::afterTask);
        Throwable cause = failure.cause();
        if (cause != null) {
            failure.record(this::stop);
            onFailure.accept(cause);
        }
    }

    private void afterTask() {
        log.committed(node.commitIndex());
        if (leading != null) {
            leading.propose();
        }
        if (node.api().getStatus() == RaftNodeStatus.TERMINATED) {
            throw new IllegalStateException("MicroRaft has stopped");
        }
        vote.follow(node, links.followers);
        snapshots.run(node, leading == null ? null : leading.followers);
    }

    private void tick() {
        // The jitter keeps two followers from campaigning at once.
        int pause = machine instanceof ElasticMachine ? SLOW_TICK_MS : TICK_MS;
        schedule(this::tick, pause + (long) random.nextInt(pause), TimeUnit.MILLISECONDS);
        machine.files().tick();
        repair.tick();
        if (leading != null && links.stopping) {
            // The replica has won an election that began before the stop, or that needed its log.
            leading.handOver(any -> true);
        }
        if (leading != null) {
            leading.tick(placement);
        } else {
            node.campaignIfLeaderIsSilent();
        }
        long lastIndex = node.lastIndex();
        if (lastIndex == lastIndexAtTick) {
            log.trimCache(0);
            links.trim();
        }
        lastIndexAtTick = lastIndex;
        if (guard.hasCaughtUp()) {
            history.settle();
        }
        book(log.heapBytes());
        vote.review(node);
        condition =
                new ReplicaCondition(
                        lastIndex,
                        guard.hasCaughtUp(),
                        guard.abstains(),
                        guard.isOrphaned(host.cluster().witness()),
                        fetch.isWedged(),
                        node.role() == RaftRole.LEARNER);
        announce();
    }

    private void book(long bytes) {
        if (bytes > booked) {
            host.memory().add(bytes - booked);
        } else {
            host.memory().release(booked - bytes);
        }
        booked = bytes;
    }

    /** Follows a change of MicroRaft's role, members or snapshot. */
    private void changed() {
        vote.review(node);
        boolean leads =
                !stopped
                        && node.role() == RaftRole.LEADER
                        && node.api().getStatus() != RaftNodeStatus.TERMINATED;
        LeaderTerm term = leading;
        if (term == null) {
            if (leads) {
                EntryPacer pacer =
                        new EntryPacer(host.platform().clock()::nanos, storage::forceNanos);
                leading = new LeaderTerm(host, node, log, machine, pacer, this::announce);
                links.followers = leading.followers;
                guard.elected();
            }
        } else if (leads) {
            term.followers.membersChanged();
            term.followers.floorRaised();
        } else {
            leading = null;
            links.followers = null;
            try {
                announce();
            } finally {
                term.end();
            }
        }
    }

    private void announce() {
        LeaderTerm term = leading;
        RaftGroupMembers members = node.api().getCommittedMembers();
        boolean leads = term != null && term.isReady();
        List<String> behind =
                term == null
                        ? List.of()
                        : members.getMembers().stream()
                                .filter(RaftMember::isNode)
                                .filter(
                                        member ->
                                                !term.followers.isCurrent(member)
                                                        || !members.getVotingMembers()
                                                                .contains(member))
                                .map(RaftMember::nodeOf)
                                .toList();
        GroupStatus status =
                new GroupStatus(
                        log.identity().group(),
                        log.identity().size(),
                        node.term(),
                        leads,
                        members.getLogIndex(),
                        RaftMember.ids(members.getMembers()),
                        behind,
                        placement,
                        history.outline(members.getLogIndex()));
        if (leads != (announced != null && announced.leading())) {
            LOG.log(
                    Logger.Level.INFO,
                    "this node {0} replica group {1} in term {2}",
                    leads ? "leads" : "no longer leads",
                    status.id(),
                    status.term());
        }
        if (!status.equals(announced)) {
            announced = status;
            host.announcements().accept(status);
        }
    }

    @Override
    public Object runOperation(long index, Object operation) {
        failure.unlessFailed(() -> apply(index, (EntryHandle) operation));
        return operation;
    }

    private void apply(long index, EntryHandle entry) {
        machine.apply(index, entry.kind() == EntryContent.Kind.COMMANDS ? log.body(entry) : null);
        if (entry.kind() == EntryContent.Kind.PLACEMENT) {
            placement = Placement.read(BinaryReader.record(log.body(entry)));
            announce();
        } else if (entry.kind() == EntryContent.Kind.NEW_TERM
                && leading != null
                && entry.term() == node.term()) {
            leading.begin();
        }
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
        failure.require(
                () ->
                        chunks.accept(
                                new SnapshotHandle(
                                        BinaryWriter.record(
                                                out -> {
                                                    machine.snapshot().write(out);
                                                    placement.write(out);
                                                    TermSpan.writeLast(out, history.upTo(index));
                                                }),
                                        false)));
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
        failure.unlessFailed(
                () -> {
                    BinaryReader in = BinaryReader.record(log.snapshotBytes());
                    machine.restore(MachineImage.read(in));
                    placement = Placement.read(in);
                    storage.snapshotStored();
                });
    }

    @Override
    public Object getNewTermOperation() {
        byte[] election = BinaryWriter.record(out -> out.number(host.tokens().getAsLong()));
        return new EntryHandle(new EntryContent(EntryContent.Kind.NEW_TERM, election, List.of()));
    }

    @Override
    public void execute(Runnable task) {
        failure.record(() -> node().run(task));
    }

    @Override
    public void submit(Runnable task) {
        failure.record(() -> thread.execute(() -> step(() -> node().run(task))));
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        failure.record(
                () ->
                        host.platform()
                                .timers()
                                .schedule(
                                        Duration.ofNanos(unit.toNanos(delay)), () -> submit(task)));
    }
}
