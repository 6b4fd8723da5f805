package io.mpreg.engine.registry.member;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.consensus.VotingGroups;
import io.mpreg.engine.registry.local.LocalRegistry;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.RegistrySettings;
import io.mpreg.engine.registry.state.Lineage;
import io.mpreg.engine.registry.state.SeatRecord;
import io.mpreg.engine.registry.voter.Departures;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.engine.time.UlidSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The services that the parts of a member's registry share.
 *
 * <p><b>Threads.</b> Thread-safe. The parts decide in the steps of one loop.
 */
public final class RegistryContext {
    public final Cluster cluster;
    public final Scheduler workers;
    public final RegistrySettings settings;
    public final LocalRegistry copy;
    public final VotingGroups groups;
    final Departures departures;
    private final Platform platform;
    private final UlidSource ulids;

    private final Runnable decide;
    private final SerialLoop loop;
    private final SerialLoop.Step step;

    private volatile boolean closed;

    public RegistryContext(
            Cluster cluster,
            Platform platform,
            UlidSource ulids,
            RegistrySettings settings,
            LocalRegistry copy,
            VotingGroups groups,
            Departures departures,
            Runnable step) {
        this.departures = departures;
        this.cluster = cluster;
        this.platform = platform;
        this.ulids = ulids;
        this.settings = settings;
        this.copy = copy;
        this.groups = groups;
        this.workers = cluster.workers();
        // Each source has one task at a time.
        this.loop = workers.loop();
        this.decide =
                () -> {
                    if (!closed) {
                        step.run();
                    }
                };
        this.step = loop.step(decide);
    }

    /** Returns the monotonic time in milliseconds. */
    long now() {
        return platform.clock().nanos() / 1_000_000;
    }

    long millis() {
        return platform.clock().millis();
    }

    long nextId() {
        return Definition.idOf(ulids.next());
    }

    Optional<Lineage> lineage() {
        return copy.agreed().lineage();
    }

    /** Returns the number that tells the copy's lineage from all others, or 0 if it has none. */
    long incarnation() {
        return lineage().map(Lineage::incarnation).orElse(0L);
    }

    /** Returns whether a group holds the voters of the copy's lineage. */
    boolean isOwnGroup(String group) {
        return lineage().map(Lineage::group).equals(Optional.of(group));
    }

    /** Returns whether the copy has a seat. */
    boolean isSeated() {
        return SeatRecord.of(copy.agreed()).token() != 0;
    }

    String self() {
        return cluster.self().node();
    }

    /** Has the loop take a step soon. */
    public void wake() {
        step.wake();
    }

    /** Runs a task in the loop, and then a step. */
    public void inLoop(Runnable task) {
        loop.execute(
                () -> {
                    task.run();
                    decide.run();
                });
    }

    /** Asks any member, this one included. The result completes on a worker. */
    public <Q, A> CompletableFuture<A> ask(Member to, MemberQuestion<Q, A> question, Q request) {
        return cluster.questions()
                .ask(to, question, request)
                .whenCompleteAsync((answer, failure) -> {}, workers);
    }

    public boolean isClosed() {
        return closed;
    }

    public void close() {
        closed = true;
    }

    public static MpregException stopping() {
        return MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
    }
}
