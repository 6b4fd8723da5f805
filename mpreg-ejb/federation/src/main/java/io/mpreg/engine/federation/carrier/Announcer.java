package io.mpreg.engine.federation.carrier;

import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.RemoteCluster;
import io.mpreg.engine.federation.relay.Relay;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.federation.rule.ExportTable;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The waits that make a new receiver or rule usable between clusters when its creation returns. A
 * wait never fails. Beyond a first allowance they take a tenth of the time at most, so that many
 * registrations do not cost a long round trip each.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
@SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
public final class Announcer implements Router.OtherClusters {
    static final Duration MAX_WAIT = Duration.ofSeconds(2);

    private static final MemberQuestion<List<TopicPattern>, Nothing> ANNOUNCE =
            MemberQuestion.of(
                            FrameType.FEDERATION_ANNOUNCE,
                            BodyCodec.listOf(TopicPattern.class),
                            BodyCodec.NOTHING)
                    .in(Lane.CALLS)
                    .within(MAX_WAIT);
    private static final long ALLOWANCE_NANOS = Duration.ofSeconds(10).toNanos();
    private static final int REFILL_DIVISOR = 10;

    private final FederationHost host;
    private final ClusterDirectory directory;
    private final Relay relay;
    private final Questions questions;
    private final Set<CompletableFuture<Void>> waits = ConcurrentHashMap.newKeySet();
    private final Set<CompletableFuture<Void>> waitsForSummaries = ConcurrentHashMap.newKeySet();
    private volatile Consumer<CompletableFuture<?>> blocking = CompletableFuture::join;
    private volatile boolean closed;

    /** The rest of the allowance at {@link #countedAt}. Both are guarded by this. */
    private long allowance = ALLOWANCE_NANOS;

    private long countedAt;

    public Announcer(
            FederationHost host,
            ClusterDirectory directory,
            Relay relay,
            SummaryResponder responder) {
        this.host = host;
        this.directory = directory;
        this.relay = relay;
        this.questions = Questions.of(host.node.cluster(), host.node.info().node());
        countedAt = host.clock.nanos();
        directory.onChange(host.linkLoop.coalescing(this::checkSummaries));
        questions.answerLater(
                ANNOUNCE,
                (from, names) -> responder.announce(names).thenApply(known -> Nothing.VALUE));
    }

    /** Sets the way in which a thread blocks. */
    public void blockWith(Consumer<CompletableFuture<?>> way) {
        blocking = way;
    }

    @Override
    public CompletableFuture<Void> announce(Collection<TopicPattern> names) {
        List<TopicPattern> crossing =
                names.stream()
                        .filter(name -> !name.value().startsWith(TopicName.CONTROL_PREFIX))
                        .toList();
        if (crossing.isEmpty() || !mayWait()) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> wait = begin();
        host.node
                .router()
                .announced()
                .thenCompose(
                        known ->
                                questions.ask(
                                        relay.otherGateway().orElse(questions.self()),
                                        ANNOUNCE,
                                        crossing))
                .whenComplete((known, failure) -> wait.complete(null));
        return wait;
    }

    /** Waits until the reachable clusters have answered the present rules. */
    public void awaitSummaries() {
        if (mayWait()) {
            CompletableFuture<Void> wait = begin();
            waitsForSummaries.add(wait);
            checkSummaries();
            await(wait);
            waitsForSummaries.remove(wait);
        }
    }

    private void checkSummaries() {
        for (CompletableFuture<Void> wait : waitsForSummaries) {
            ExportTable table = directory.table();
            if (table.clusters().stream()
                    .allMatch(one -> !one.isReachable() || table.isCurrent(one.name()))) {
                wait.complete(null);
            }
        }
    }

    @Override
    public void await(CompletableFuture<?> announcement) {
        blocking.accept(announcement);
    }

    private boolean mayWait() {
        return !closed
                && directory.table().clusters().stream().anyMatch(RemoteCluster::isReachable)
                && countAllowance() > 0;
    }

    private synchronized long countAllowance() {
        long passed = host.clock.nanos() - countedAt;
        countedAt += passed;
        allowance =
                Math.min(
                        ALLOWANCE_NANOS,
                        allowance + passed / REFILL_DIVISOR - (waits.isEmpty() ? 0 : passed));
        return allowance;
    }

    private CompletableFuture<Void> begin() {
        CompletableFuture<Void> wait = new CompletableFuture<>();
        Timers.Timer timer =
                host.node.platform().timers().schedule(MAX_WAIT, () -> wait.complete(null));
        waits.add(wait);
        wait.thenRun(
                () -> {
                    timer.cancel();
                    countAllowance();
                    waits.remove(wait);
                });
        if (closed) {
            wait.complete(null);
        }
        return wait;
    }

    /** Ends all waits. */
    public void close() {
        closed = true;
        waits.forEach(wait -> wait.complete(null));
    }
}
