package io.mpreg.engine.registry.member;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.Discovery;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.registry.local.ImportStep;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.registry.state.DefinitionKey;
import io.mpreg.engine.registry.state.Lineage;
import io.mpreg.engine.registry.state.Proposal;
import io.mpreg.engine.registry.state.RegistryQuestions;
import io.mpreg.engine.registry.state.Renewal;
import io.mpreg.engine.time.Timers.Timer;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * This node as a member of its cluster's registry. Each step of its loop chooses a leader, reviews
 * whether the node is current, renews the lease, and imports.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RegistryMember {
    private static final Logger LOG = System.getLogger(RegistryMember.class.getName());

    /**
     * The time between two steps while the node is not current. Otherwise the leader's answers
     * drive them.
     */
    static final Duration TICK = Duration.ofMillis(200);

    private static final Duration IDLE_TICK = Duration.ofSeconds(1);

    /** The time between two steps that shows a pause of the process. */
    private static final long PAUSE_MS = 2_500;

    private static final int IMPORT_BYTES = 32 << 10;

    final RegistryContext context;
    final Founding founding;
    final LeaderFollower follower;
    final FreshnessCheck currency;
    private final AtomicBoolean outdated = new AtomicBoolean(true);
    private volatile Neighbours neighbours = new Neighbours(List.of(), Map.of());
    private volatile boolean started;

    // Used by the loop.
    private @Nullable MemberReport announced;
    private boolean tooLarge;
    private boolean importing;
    private long tickAt = Long.MIN_VALUE;
    private long steppedAt;

    public RegistryMember(Function<Runnable, RegistryContext> contexts) {
        context = contexts.apply(this::step);
        founding = new Founding(context);
        follower = new LeaderFollower(context, founding);
        currency = new FreshnessCheck(context, follower, founding);
    }

    public RegistryContext context() {
        return context;
    }

    /**
     * Starts the loop, after the node's stores have introduced their definitions and before the
     * cluster starts.
     *
     * @param setAside true if the node has set a damaged registry aside
     */
    public void start(boolean setAside) {
        founding.start(setAside);
        Runnable changed =
                () -> {
                    outdated.set(true);
                    context.wake();
                };
        context.cluster.catalog().watch(Neighbours.KIND, (member, key, value) -> changed.run());
        context.cluster.onJoined(member -> changed.run());
        context.cluster.onLost(member -> changed.run());
        context.groups.directory().onLeaderChange(group -> context.wake());
        context.groups.age().onVerdict(context::wake);
        context.groups.start(context::isOwnGroup);
        announce();
        started = true;
        context.wake();
    }

    Neighbours neighbours() {
        return neighbours;
    }

    private void step() {
        if (!started) {
            return;
        }
        noticePause();
        context.copy.storeAgain();
        announce();
        follower.choose(neighbours);
        founding.step(neighbours);
        announce();
        // The next request confirms the last changes, so their effects come first.
        currency.review(neighbours);
        follower.renew();
        importNext();
        tick();
    }

    /* A node has seen no leader while it slept, but the others may have had one all the time. */
    private void noticePause() {
        long now = context.now();
        if (now - steppedAt > PAUSE_MS) {
            founding.restartPatience();
            follower.restartPatience();
        }
        steppedAt = now;
    }

    @SuppressWarnings("ReferenceEquality") // Each view is a new list.
    private void announce() {
        Optional<Lineage> lineage = context.lineage();
        Optional<Discovery> found =
                lineage.isPresent() ? Optional.empty() : Optional.of(context.cluster.discovery());
        MemberReport now =
                new MemberReport(
                        lineage,
                        follower.chosen().isEmpty() ? founding.lastIndex() : 0,
                        context.copy.provisional() > 0,
                        found.filter(founding::mayFound).isPresent(),
                        found.filter(founding::objects).isPresent());
        if (!now.equals(announced)) {
            announced = now;
            context.cluster.catalog().put(Neighbours.KIND, "", MemberReport.CODEC.write(now));
            outdated.set(true);
        }
        if (outdated.getAndSet(false) || neighbours.view() != context.cluster.members()) {
            neighbours = Neighbours.of(context.cluster);
        }
    }

    private void tick() {
        Duration pause =
                currency.missesNothing() && follower.leader().isPresent() ? IDLE_TICK : TICK;
        long now = context.now();
        if (now >= tickAt || now + pause.toMillis() < tickAt) {
            tickAt = now + pause.toMillis();
            context.workers.after(pause, context::wake);
        }
    }

    private void importNext() {
        Member leader = follower.leader().orElse(null);
        if (importing || leader == null || context.copy.provisional() == 0) {
            return;
        }
        importing = true;
        Optional<Lineage> into = context.lineage();
        ImportStep part = context.copy.nextImport(IMPORT_BYTES);
        propose(leader, part.proposal())
                .whenComplete(
                        (answer, failure) ->
                                context.inLoop(() -> imported(part, into, answer, failure)));
    }

    private void imported(
            ImportStep part,
            Optional<Lineage> into,
            Proposal.Outcome answer,
            @Nullable Throwable failure) {
        if (failure == null
                && into.equals(context.lineage())
                && context.copy.agreed().index() >= answer.index()
                && !context.isClosed()) {
            context.copy.imported(part, answer.refused());
            importing = false;
        } else {
            reportTooLarge(part, failure);
            context.workers.after(TICK, () -> context.inLoop(() -> importing = false));
        }
    }

    private void reportTooLarge(ImportStep part, @Nullable Throwable failure) {
        if (!tooLarge
                && failure != null
                && Futures.unwrap(failure) instanceof MpregException refused
                && refused.code() == ErrorCode.PAYLOAD_TOO_LARGE) {
            tooLarge = true;
            part.definitions().entrySet().stream()
                    .max(Comparator.comparingInt(one -> one.getValue().definition().value().length))
                    .ifPresent(
                            largest ->
                                    LOG.log(
                                            Logger.Level.ERROR,
                                            "this node cannot import the {0} ''{1}'', and does not become current: {2}",
                                            largest.getKey().kind(),
                                            LogText.of(largest.getKey().key()),
                                            refused.getMessage()));
        }
    }

    CompletableFuture<Proposal.Outcome> propose(Member leader, Proposal proposal) {
        return context.ask(
                leader,
                RegistryQuestions.PROPOSE,
                new RegistryQuestions.Change(context.incarnation(), proposal));
    }

    /**
     * Returns a future that completes when all changes in the copy bind every node: on the leader's
     * word, or when the leases from before them have run out. It never fails.
     */
    public CompletableFuture<Void> barrier() {
        long bindsAt = follower.changedAt() + Renewal.LEASE_MS;
        long now = context.now();
        if (bindsAt < now) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> passed = new CompletableFuture<>();
        Timer leasesEnd =
                context.workers.after(
                        Duration.ofMillis(bindsAt - now), () -> passed.complete(null));
        follower.leader()
                .ifPresent(
                        leader ->
                                propose(leader, Proposal.BARRIER)
                                        .thenRun(
                                                () -> {
                                                    leasesEnd.cancel();
                                                    passed.complete(null);
                                                }));
        return passed;
    }

    /** Changes a definition; only a change for a client may be provisional. */
    public CompletableFuture<Registry.Update> change(
            DefinitionKey key, Registry.Edit edit, boolean forClient) {
        return new DefinitionChange(this, key, edit, forClient)
                .run()
                .whenComplete(
                        (update, failure) -> {
                            if (context.copy.provisional() > 0) {
                                context.wake();
                            }
                        });
    }

    public void expectAllNodes() {
        founding.expectAllNodes();
    }

    public FreshnessCheck currency() {
        return currency;
    }

    /** Returns the leader that answers this node. */
    public Optional<Member> leader() {
        return follower.leader();
    }

    public boolean othersImport() {
        return context.lineage().stream()
                .flatMap(mine -> Neighbours.of(context.cluster).importingInto(mine).stream())
                .anyMatch(node -> !node.equals(context.self()));
    }

    /** Ends the loop, and fails the waiting requests. */
    public void close() {
        context.close();
        currency.close();
    }
}
