package io.mpreg.engine.registry.member;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.consensus.spi.Finding;
import io.mpreg.engine.registry.state.Delta;
import io.mpreg.engine.registry.state.Lineage;
import io.mpreg.engine.registry.state.RegistryQuestions;
import io.mpreg.engine.registry.state.Renewal;
import io.mpreg.engine.time.Scheduler;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node's copy and lease up to date. It chooses a leader, and always has one request for
 * a lease under way to it.
 *
 * <p><b>Threads.</b> Used by the loop; any thread may ask for the leader and the lease.
 */
final class LeaderFollower {
    private static final Logger LOG = System.getLogger(LeaderFollower.class.getName());

    /**
     * The lease of a stopping node, whose server may cut its links before it can give the lease
     * back.
     */
    private static final long STOPPING_LEASE_MS = 1_200;

    /**
     * The time after which a node whose voters are away joins a registry that it would not prefer.
     */
    private static final long ABANDON_MS = 10_000;

    /** The first renewal may bring the whole content. */
    private static final MemberQuestion<Renewal, Delta> FIRST_RENEWAL =
            RegistryQuestions.RENEW.within(Duration.ofSeconds(20));

    /** The stages of a node's life, each with the lease that it asks for. */
    enum Stage {
        RUNNING(Renewal.LEASE_MS),
        STOPPING(STOPPING_LEASE_MS),
        CLOSING(0);

        final long leaseMs;

        Stage(long leaseMs) {
            this.leaseMs = leaseMs;
        }
    }

    private record Leader(Member member, Lineage lineage) {}

    private final RegistryContext context;
    private final Founding founding;
    private volatile long changedAt = Long.MIN_VALUE;
    private volatile Optional<Leader> leader = Optional.empty();
    private volatile boolean synced;
    private volatile long leaseEnd = Long.MIN_VALUE;
    private volatile Stage stage = Stage.RUNNING;
    private @Nullable Renewal asking;
    private long resumeAt = Long.MIN_VALUE;
    private long ledAt;
    private boolean hasFollowed;

    LeaderFollower(RegistryContext context, Founding founding) {
        this.context = context;
        this.founding = founding;
        this.ledAt = context.now();
    }

    /** Returns the leader that this node has chosen, whether or not it answers. */
    Optional<Member> chosen() {
        return leader.map(Leader::member);
    }

    /** Returns the leader that has answered this node's last request. */
    Optional<Member> leader() {
        return chosen().filter(any -> synced);
    }

    /** Returns the monotonic time at which the timed lease ends. */
    long leaseEnd() {
        return leaseEnd;
    }

    /** Returns the monotonic time of the last change that this node has got. */
    long changedAt() {
        return changedAt;
    }

    Stage stage() {
        return stage;
    }

    /** Tells the leader of a new stage with the next step. */
    void stage(Stage next) {
        stage = next;
        asking = null;
        synced = synced && next != Stage.CLOSING;
    }

    /** Counts the time without its voters from now. */
    void restartPatience() {
        ledAt = context.now();
    }

    /** Chooses the leader to follow. */
    void choose(Neighbours neighbours) {
        Optional<Lineage> mine = context.lineage();
        List<Leader> led =
                neighbours.lineages().stream()
                        .flatMap(
                                one ->
                                        context
                                                .groups
                                                .directory()
                                                .leader(one.group())
                                                .map(member -> new Leader(member, one))
                                                .stream())
                        .toList();
        if (led.stream().anyMatch(one -> mine.equals(Optional.of(one.lineage)))
                || founding.hasMajority()) {
            ledAt = context.now();
        }
        Optional<Leader> next =
                led.stream()
                        .findFirst()
                        .filter(
                                best ->
                                        mine.isEmpty()
                                                || Lineage.PRECEDENCE.compare(
                                                                best.lineage, mine.get())
                                                        <= 0
                                                || context.now() - ledAt >= ABANDON_MS);
        if (!next.equals(leader)) {
            synced = false;
            leader = next;
            asking = null;
            resumeAt = Long.MIN_VALUE;
        }
    }

    /** Asks for a lease, unless a request is under way. */
    void renew() {
        if (founding.isBusy()) {
            return;
        }
        if (founding.hasDiverged()) {
            if (isSoleVoter()) {
                leaveOutdated();
            } else {
                founding.recoverFromOlder();
            }
            return;
        }
        Leader to = leader.orElse(null);
        long now = context.now();
        if (to == null || asking != null || now < resumeAt || (stage == Stage.CLOSING && synced)) {
            return;
        }
        if (!to.member.equals(context.cluster.self())
                && context.lineage().equals(Optional.of(to.lineage))
                && isSoleVoter()
                && !synced
                && context.groups.hosted().contains(to.lineage.group())) {
            leaveOutdated();
            return;
        }
        leaseEnd = Math.min(leaseEnd, now + stage.leaseMs);
        Renewal renewal =
                new Renewal(
                        context.incarnation(),
                        context.copy.agreed().index(),
                        context.copy.storedIndex(),
                        stage.leaseMs,
                        synced && leaseEnd > now + stage.leaseMs / 2,
                        stage != Stage.RUNNING);
        asking = renewal;
        context.ask(to.member, synced ? RegistryQuestions.RENEW : FIRST_RENEWAL, renewal)
                .whenComplete(
                        (reply, failure) ->
                                context.inLoop(
                                        () ->
                                                answered(
                                                        to,
                                                        renewal,
                                                        now,
                                                        failure == null ? reply : null)));
    }

    private boolean isSoleVoter() {
        return context.copy.agreed().voters().equals(List.of(context.self()))
                && !context.isSeated();
    }

    /* A sole voter that meets another leader was restored from a backup, and its log may contradict the real one. */
    private void leaveOutdated() {
        LOG.log(
                Logger.Level.WARNING,
                "this node's journal of the registry is outdated, as after a restore from a backup. The node takes the cluster's, and imports its own definitions; nothing needs to be done");
        context.copy.detach();
        context.wake();
    }

    @SuppressWarnings("ReferenceEquality") // An abandoned request may equal the present one.
    private void answered(Leader from, Renewal renewal, long askedAt, @Nullable Delta delta) {
        if (asking != renewal || context.isClosed()) {
            return;
        }
        asking = null;

        Optional<Lineage> mine = context.lineage();
        // A voter has its log to compare. The content alone may hide what a restore has undone.
        Finding finding =
                !hasFollowed
                                && mine.equals(Optional.of(from.lineage))
                                && !context.groups.hosted().contains(from.lineage.group())
                        ? context.groups.inspect(from.member.node())
                        : Finding.INTACT;
        if (delta == null
                || founding.isBusy()
                || finding == Finding.PENDING
                || !delta.whole().or(() -> mine).equals(Optional.of(from.lineage))
                || renewal.incarnation() != mine.map(Lineage::incarnation).orElse(0L)
                || renewal.index() != context.copy.agreed().index()) {
            synced = false;
            resumeAt = context.now() + Scheduler.POLL.toMillis();
            context.workers.after(Scheduler.POLL, context::wake);
        } else if (from.lineage.incarnation() == renewal.incarnation()
                && context.copy.agreed().contradicts(delta)) {
            synced = false;
            founding.recoverFromOlder();
        } else if (finding == Finding.RESTORED) {
            LOG.log(
                    Logger.Level.WARNING,
                    "the leader of the registry has started from an old copy while this node was away, so this node imports its definitions");
            context.copy.detach();
            context.wake();
        } else if (mine.filter(from.lineage::supersedes).isPresent()) {
            changedAt = context.now();
            founding.yieldTo(delta);
        } else {
            mine.filter(old -> old.id() != from.lineage.id())
                    .ifPresent(
                            old ->
                                    LOG.log(
                                            Logger.Level.WARNING,
                                            "two registries of one cluster name have met: this node leaves {0} and imports its definitions into {1}, which node ''{2}'' leads. Queues of one name are merged. If these are meant to be two clusters, give them different names in mpreg.node.cluster, and check their seeds",
                                            old.label(),
                                            from.lineage.label(),
                                            from.member.node()));
            if (delta.isBinding()) {
                // Before anybody can see the change.
                changedAt = context.now();
            }
            context.copy.follow(delta);
            leaseEnd = askedAt + renewal.leaseMs();
            synced = true;
            hasFollowed = true;
        }
    }
}
