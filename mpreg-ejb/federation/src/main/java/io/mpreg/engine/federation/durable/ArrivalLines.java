package io.mpreg.engine.federation.durable;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.spi.Backoff;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.relay.Relay;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.queue.spi.client.OrderedSends;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The way of arrivals into this cluster's queues. The active gateway has a line for each source and
 * queue, which puts what the queue does not take into a holding queue. The node that owns or leads
 * a holding queue forwards its messages.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; it works on the store loop.
 */
public final class ArrivalLines {
    private static final Backoff POLLS = new Backoff(Scheduler.POLL.toMillis(), 200);

    private final FederationHost host;
    private final ClusterDirectory directory;
    private final Relay relay;
    private final FederationQueues queues;
    private final Map<Holding, ArrivalLine> lines = new ConcurrentHashMap<>();

    /** The holding queues that this node knows, by name. */
    private final Map<String, Forwarder> forwarders = new HashMap<>();

    /** The gateway's term in which the lines were made. */
    private @Nullable Object term;

    /** Resumes the stored holding queues. */
    public ArrivalLines(
            FederationHost host, ClusterDirectory directory, Relay relay, FederationQueues queues) {
        this.host = host;
        this.directory = directory;
        this.relay = relay;
        this.queues = queues;
        queues.leaders.watch(this::found);
        queues.client.list().forEach(this::found);
        host.storeLoop.every(host.settings.heartbeat(), this::heartbeat);
    }

    private void found(String name) {
        Holding.ofQueue(name)
                .ifPresent(
                        holding ->
                                host.storeLoop.execute(
                                        () ->
                                                forwarders
                                                        .computeIfAbsent(
                                                                name,
                                                                absent ->
                                                                        new Forwarder(
                                                                                name, holding))
                                                        .step
                                                        .wake()));
    }

    /** Sends an arrival; the future completes when its queue or its holding queue has it. */
    public CompletableFuture<SendReceipt> deliver(String source, OrderedSends.Send send) {
        CompletableFuture<SendReceipt> stored = new CompletableFuture<>();
        host.storeLoop.execute(
                () -> {
                    try {
                        followTerm();
                        line(Holding.of(source, send.queue())).add(send, stored);
                    } catch (RuntimeException e) {
                        stored.completeExceptionally(e);
                    }
                });
        return stored;
    }

    private ArrivalLine line(Holding holding) {
        return lines.computeIfAbsent(
                holding, absent -> new ArrivalLine(host, queues, holding, this::found));
    }

    /* Between two terms another gateway may have filled a holding queue. */
    private void followTerm() {
        Object now = relay.term().orElse(null);
        if (!Objects.equals(now, term)) {
            term = now;
            lines.values().forEach(ArrivalLine::close);
            lines.clear();
        }
    }

    private void heartbeat() {
        followTerm();
        forwarders.values().removeIf(one -> !queues.exists(one.name) && !one.busy);
        // A line counts the held messages, also if no more arrive.
        forwarders.values().stream()
                .filter(one -> term != null || one.name.equals(one.holding.own()))
                .forEach(one -> line(one.holding));
        lines.values().removeIf(ArrivalLine::retire);
        forwarders.values().forEach(Forwarder::deleteIfOrphaned);
        forwarders.values().forEach(Forwarder::createSuccessor);
    }

    /** Returns the held messages of the clusters behind a link, by queue. */
    public Map<String, Long> ofLink(String neighbour) {
        Map<String, Long> held = new TreeMap<>();
        lines.forEach(
                (holding, line) -> {
                    long count = line.held();
                    if (count > 0 && neighbour.equals(link(holding.source()))) {
                        held.merge(holding.queue(), count, Long::sum);
                    }
                });
        return held;
    }

    /** Returns the number of held messages of a cluster. Call it on the store loop. */
    long ofSource(String source) {
        return forwarders.isEmpty()
                ? 0
                : forwarders.values().stream()
                        .map(one -> one.holding)
                        .filter(holding -> holding.source().equals(source))
                        .distinct()
                        .map(lines::get)
                        .filter(Objects::nonNull)
                        .mapToLong(ArrivalLine::held)
                        .sum();
    }

    private String link(String source) {
        List<String> path = directory.table().cluster(source).path();
        return path.isEmpty() || host.settings.links().containsKey(source) ? source : path.get(0);
    }

    /** Returns the number of held messages that this node counts. */
    public long total() {
        return lines.values().stream().mapToLong(ArrivalLine::held).sum();
    }

    /** The forwarding of one holding queue, which rests while another node leads it. */
    private final class Forwarder {
        private final String name;
        private final Holding holding;
        private final SerialLoop.Step step = host.storeLoop.step(this::forward);
        private long polls;
        private boolean busy;
        private CompletableFuture<?> creation = CompletableFuture.completedFuture(true);

        Forwarder(String name, Holding holding) {
            this.name = name;
            this.holding = holding;
        }

        private void forward() {
            // A timer may outlive a deleted queue, whose successor has another forwarder.
            if (!busy && equals(forwarders.get(name))) {
                busy = true;
                queues.ordered
                        .forward(
                                name,
                                Optional.of(holding.replicated())
                                        .filter(next -> followsAuto() && queues.exists(next)))
                        .whenCompleteAsync(this::forwarded, host.storeLoop);
            }
        }

        /** Returns whether the messages move to a replicated holding queue once there is one. */
        private boolean followsAuto() {
            return name.equals(holding.own()) && queues.leaders.isAuto(name);
        }

        void createSuccessor() {
            int replicas = followsAuto() ? queues.replicas(name) : 1;
            if (replicas > 1
                    && creation.isDone()
                    && !queues.exists(holding.replicated())
                    && queues.canCreate(replicas)
                    && LinkQueues.depth(queues.client, name) > 0) {
                QueueSpec spec =
                        FederationHost.queue(
                                holding.replicated(), host.settings.queueDepth(), replicas);
                creation =
                        CompletableFuture.supplyAsync(
                                        () -> queues.client.create(spec), host.replicaLoop)
                                .exceptionally(
                                        failure -> {
                                            host.events.warn(
                                                    "queue '" + name + "' is not replicated yet",
                                                    FederationHost.typed(failure));
                                            return false;
                                        });
            }
        }

        private void forwarded(@Nullable Integer count, @Nullable Throwable failure) {
            busy = false;
            if (failure != null) {
                host.events.warn(
                        "queue '" + name + "' is not forwarded", FederationHost.typed(failure));
            }
            if (count != null && count > 0) {
                polls = 0;
                step.wake();
            } else if (queues.exists(name)) {
                step.wakeAfter(POLLS.pause(polls++));
            }
        }

        /*
         * A gateway may write to a replicated holding queue at any moment, so it stays for as long
         * as its queue does.
         */
        void deleteIfOrphaned() {
            if (queues.leaders.term(name).isPresent() && holding.isWhole() && isOrphaned()) {
                host.replicaLoop.execute(this::delete);
            }
        }

        private boolean isOrphaned() {
            return host.isCurrent() && !queues.exists(holding.queue());
        }

        private void delete() {
            try {
                if (queues.client.browse(name, 1).isEmpty() && isOrphaned()) {
                    queues.client.delete(name);
                }
            } catch (MpregException e) {
                host.events.warn("queue '" + name + "' was not deleted", e);
            }
        }
    }
}
