package io.mpreg.engine.rpc.workflow;

import io.mpreg.concurrent.Futures;
import io.mpreg.engine.declaration.ApplicationOutboxes;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.engine.rpc.peer.WorkflowPeers;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The waits for events of one store's workflows, with their heap, and the catch-up before any wait
 * times out.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Watches {

    /** The number of questions for signals that are under way at a time. */
    private static final int QUESTIONS = 64;

    private final Turns questions = new Turns(QUESTIONS);
    private final Executor workers;
    private final AwaitedTopics topics;
    private final WorkflowServices services;
    private final LongSupplier clock;
    private final AtomicLong offeredUntil = new AtomicLong();

    Watches(AwaitedTopics topics, WorkflowServices services, LongSupplier clock, Executor workers) {
        this.workers = workers;
        this.topics = topics;
        this.services = services;
        this.clock = clock;
    }

    /**
     * Begins the waits of a request. The future completes when every later message reaches them.
     */
    CompletableFuture<Void> begin(WorkflowHandle resident, List<Watch> watches) {
        resident.watches = watches.toArray(Watch[]::new);
        watches.forEach(watch -> services.heap().book(resident.origin.share(), watch.bytes()));
        return Futures.forAll(watches, topics::add);
    }

    /** Ends the waits of a request, but for the events that pass a test. */
    void retain(WorkflowHandle resident, IntPredicate needed) {
        if (resident.watches.length == 0) {
            return;
        }
        Map<Boolean, List<Watch>> parts;
        synchronized (resident) {
            parts =
                    Arrays.stream(resident.watches)
                            .collect(Collectors.partitioningBy(watch -> needed.test(watch.event)));
            resident.watches = parts.getOrDefault(true, List.of()).toArray(Watch[]::new);
        }
        for (Watch ended : parts.getOrDefault(false, List.of())) {
            topics.remove(ended);
            services.heap().book(resident.origin.share(), -ended.bytes());
        }
    }

    /** Completes when the messages until now have been offered. */
    CompletableFuture<?> catchUp() {
        long now = clock.getAsLong();
        return topics.caughtUp()
                .thenApply(offered -> offeredUntil.accumulateAndGet(now, Math::max));
    }

    /**
     * Returns the source of a workflow's events and signals.
     *
     * @param strict as in {@link WorkflowPeers#keptSignal} and {@link OutboxHold}
     */
    Arrivals.Source sourceOf(WorkflowHandle resident, boolean strict) {
        return new Arrivals.Source() {
            @Override
            public long wallMillis() {
                return services.host().platform().clock().millis();
            }

            @Override
            public OverdueWait.CatchUp catchUp(EventPlan wait, long expiry, boolean timesOut) {
                long end = expiry + resident.shift;
                Optional<OutboxHold> hold =
                        timesOut
                                ? holdOf(OutboxHold.Awaited.of(resident.id, wait), end)
                                : Optional.empty();
                LongFunction<CompletableFuture<Optional<String>>> stores;
                if (wait.isSignal()) {
                    stores =
                            time ->
                                    keptSignal(
                                            new SignalAddress(resident.id, wait.spec().pattern()),
                                            strict);
                } else if (strict && timesOut) {
                    AtomicBoolean wasAway = new AtomicBoolean();
                    stores = time -> keptEvent(wasAway);
                } else {
                    stores = Watches.this::storedEvents;
                }
                return () -> search(stores, end, hold);
            }

            @Override
            public boolean hasCancellingOutbox() {
                return strict
                        && services.outboxes().filter(ApplicationOutboxes::mayCancel).isPresent();
            }

            @Override
            public OverdueWait.CatchUp catchUpWithCancellation(long due) {
                long end = due + resident.shift;
                Optional<OutboxHold> hold =
                        holdOf(OutboxHold.Awaited.cancellationOf(resident.id), end);
                SignalAddress kept = SignalAddress.cancellationOf(resident.id);
                return () -> search(time -> keptSignal(kept, false), end, hold);
            }

            private Optional<OutboxHold> holdOf(OutboxHold.Awaited awaited, long end) {
                return services.outboxes()
                        .map(
                                all ->
                                        new OutboxHold(
                                                all,
                                                services.settings().outboxWait(),
                                                resident.id,
                                                awaited,
                                                () -> clock.getAsLong() - end,
                                                strict));
            }
        };
    }

    /* The stores are asked again at the end, because a row may have left its outbox for them. */
    private static CompletableFuture<Optional<String>> search(
            LongFunction<CompletableFuture<Optional<String>>> stores,
            long end,
            Optional<OutboxHold> hold) {
        return stores.apply(end)
                .thenCompose(
                        stored -> {
                            if (stored.isPresent() || hold.isEmpty() || !hold.get().isNeeded()) {
                                hold.ifPresent(OutboxHold::restart);
                                return CompletableFuture.completedFuture(stored);
                            }
                            return hold.get()
                                    .obstacle()
                                    .thenCompose(
                                            row ->
                                                    row.isPresent()
                                                            ? CompletableFuture.completedFuture(row)
                                                            : stores.apply(Long.MAX_VALUE));
                        })
                .exceptionally(Watches::obstacle);
    }

    /* A node that returns gets one more pause, in which it passes its events on. */
    private CompletableFuture<Optional<String>> keptEvent(AtomicBoolean wasAway) {
        return services.peers()
                .thenCompose(WorkflowPeers::keptEvent)
                .exceptionally(Watches::obstacle)
                .thenCompose(
                        away ->
                                wasAway.getAndSet(away.isPresent()) || away.isPresent()
                                        ? CompletableFuture.completedFuture(
                                                away.or(
                                                        () ->
                                                                Optional.of(
                                                                        "a node that was away may have yet to pass its events on")))
                                        : storedEvents(Long.MAX_VALUE));
    }

    private CompletableFuture<Optional<String>> storedEvents(long until) {
        return until <= offeredUntil.get()
                ? CompletableFuture.completedFuture(Optional.empty())
                : catchUp().thenApply(offered -> Optional.empty());
    }

    private CompletableFuture<Optional<String>> keptSignal(SignalAddress address, boolean strict) {
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        questions.take(() -> turn.complete(true));
        return turn.thenCompose(any -> services.peers())
                .thenComposeAsync(peers -> peers.keptSignal(address, strict), workers)
                .exceptionally(Watches::obstacle)
                .whenComplete((obstacle, none) -> questions.giveBack());
    }

    private static Optional<String> obstacle(Throwable failure) {
        return Optional.of(String.valueOf(OpenRequest.failure(failure).getMessage()));
    }

    CompletableFuture<?> dropUnused() {
        return topics.dropUnused();
    }

    void start() {
        topics.start();
    }

    void close() {
        questions.clear();
        topics.close();
    }
}
