package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.Value;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.ResultComposer;
import io.mpreg.engine.rpc.history.ResultPublication;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.history.WorkflowView;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.rpc.TriggeredCalls;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The last steps of requests: once the result is stored it is announced, and then the other records
 * go. A request whose record is still there after a crash is announced again, under the same id.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Endings {

    /** The number of announcements that are under way at a time. */
    private static final int PARALLEL = 256;

    private static final long FIRST_PAUSE_MS = 1_000;
    private static final long MAX_PAUSE_MS = 60_000;

    /** The message that a request's end will be announced with; absent if it has no target. */
    record Announcement(Optional<EndSender.Ticket> ticket) {
        Optional<Ulid> id() {
            return ticket.map(EndSender.Ticket::id);
        }
    }

    /** An end that is still to be announced. */
    private static final class Pending {
        final WorkflowHandle resident;
        final Announcement announcement;

        /** Completes when the removal of the request's record is durable. */
        final CompletableFuture<Boolean> removed = new CompletableFuture<>();

        // Guarded by this. The resident's alarm is of no use: each activation sets it anew.
        Timers.@Nullable Timer timer;
        boolean abandoned;
        long failingSince;
        String obstacle = "";

        Pending(WorkflowHandle resident, Announcement announcement) {
            this.resident = resident;
            this.announcement = announcement;
        }
    }

    private final WorkflowStore store;
    private final WorkflowServices services;
    private final ResultIndex results;
    private final Watches watches;
    private final BiConsumer<WorkflowHandle, CompletableFuture<?>> gone;
    private final Turns turns = new Turns(PARALLEL);
    private final Map<String, Pending> pending = new ConcurrentHashMap<>();

    /**
     * Creates the endings of a store.
     *
     * @param gone gets each request that needs nothing more but the removal of its records, and the
     *     end of that
     */
    Endings(
            WorkflowStore store,
            ResultIndex results,
            Watches watches,
            BiConsumer<WorkflowHandle, CompletableFuture<?>> gone) {
        this.store = store;
        this.services = store.services;
        this.results = results;
        this.watches = watches;
        this.gone = gone;
    }

    /** Chooses the id of the announcement, which has to be stored with the result. */
    Announcement prepare(StoredCall call) {
        return new Announcement(call.request().onEnd().map(target -> services.ends().take()));
    }

    /** Takes a request whose result has just been stored. */
    void ended(
            WorkflowHandle resident,
            StoredCall call,
            ResultComposer.Composed result,
            long ref,
            Announcement announcement) {
        results.add(resident.id, resident.since, result.end(), ref, result.record().size());
        resident.state = result.end().state();
        services.unknown().add(resident.id, result.end());
        if (!WorkflowFunctions.serves(resident.origin.kind())) {
            services.counts().ended(resident.state);
            result.end()
                    .cause()
                    .filter(any -> !TriggeredCalls.includes(call.request()))
                    .ifPresent(
                            cause ->
                                    services.counts()
                                            .log
                                            .stopped(
                                                    resident.id,
                                                    result.end(),
                                                    cause,
                                                    result.result().stepsDone()));
        }
        if (resident.watched) {
            services.announce(resident.id);
        }
        services.counts().mark(resident, Optional.empty());
        watches.retain(resident, event -> false);
        Pending end = new Pending(resident, announcement);
        if (call.request().onEnd().isEmpty() && call.publication().isEmpty()) {
            remove(end);
        } else if (store.guard.trouble(resident).isEmpty() && turns.tryTake()) {
            pending.put(resident.id, end);
            announce(end, () -> send(end, call, result.json()));
        } else {
            resume(end);
        }
        resident.takeAwaited().ifPresent(awaited -> awaited.complete(result.json()));
    }

    /** Takes a request that a former owner has left beside its result. */
    void recovered(WorkflowHandle resident, Fact.End end) {
        resident.state = end.state();
        resume(
                new Pending(
                        resident,
                        new Announcement(
                                end.announcement()
                                        .map(id -> new EndSender.Ticket(Ulid.parse(id), null)))));
    }

    private void resume(Pending end) {
        pending.put(end.resident.id, end);
        if (store.postpones(end.resident, () -> resume(end))
                || store.guard.holds(end.resident, () -> resume(end))) {
            return;
        }
        turns.take(
                () ->
                        store.onWorker(
                                () ->
                                        announce(
                                                end,
                                                () -> {
                                                    Payload result =
                                                            results.find(end.resident.id)
                                                                    .flatMap(results::read)
                                                                    .orElseThrow(
                                                                            OpenRequests::stopping)
                                                                    .value();
                                                    return send(
                                                            end,
                                                            store.request(end.resident.ref),
                                                            result);
                                                })));
    }

    private void announce(Pending end, Supplier<CompletionStage<?>> sending) {
        var unused =
                CompletableFuture.completedFuture(end)
                        .thenCompose(any -> sending.get())
                        .whenComplete(
                                (sent, failure) -> {
                                    turns.giveBack();
                                    if (failure == null) {
                                        remove(end);
                                    } else if (!store.isClosed()) {
                                        pause(end, OpenRequest.failure(failure));
                                    }
                                });
    }

    private CompletionStage<?> send(Pending end, StoredCall call, Payload result) {
        if (call.publication().isPresent()) {
            return publishValue(end.resident, call, result);
        }
        if (end.announcement.id().isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        Ulid id = end.announcement.id().get();
        WorkflowState state = end.resident.state;
        return CompletableFuture.completedFuture(result)
                .<Object>thenCompose(
                        whole ->
                                services.ends()
                                        .send(call, id, state, whole)
                                        .thenApply(receipt -> receipt))
                .exceptionallyCompose(
                        failure ->
                                OpenRequest.failure(failure).code() == ErrorCode.PAYLOAD_TOO_LARGE
                                        ? services.ends()
                                                .send(call, id, state, withoutValues(result))
                                                .thenApply(receipt -> receipt)
                                        : CompletableFuture.failedFuture(failure));
    }

    private Payload withoutValues(Payload result) {
        return ResultComposer.encode(
                ResultComposer.withoutValues(
                        ResultComposer.decode(result, services.own().codec())));
    }

    /** Publishes the value of a call that a topic has caused, until the call is too old. */
    private CompletionStage<?> publishValue(
            WorkflowHandle resident, StoredCall call, Payload result) {
        Optional<Payload> value =
                ResultComposer.decode(result, services.own().codec()).results().values().stream()
                        .map(Value::payload)
                        .filter(payload -> !ResultPublication.isNothing(payload))
                        .findFirst();
        if (value.isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        return CompletableFuture.completedFuture(value.get())
                .thenCompose(
                        payload ->
                                services.publisher()
                                        .publish(
                                                call.publication().orElseThrow(),
                                                payload,
                                                call.correlationId()))
                .handle(
                        (receipt, failure) -> {
                            if (failure != null
                                    && store.now(resident) - call.since()
                                            < services.settings().triggeredLifetimeMs()) {
                                throw OpenRequest.failure(failure);
                            }
                            return true;
                        });
    }

    private void pause(Pending end, MpregException refusal) {
        long now = store.now();
        boolean abandoned;
        synchronized (end) {
            abandoned = end.abandoned;
            if (!abandoned) {
                String obstacle = "its result could not be sent: " + refusal.getMessage();
                if (end.obstacle.isEmpty()) {
                    end.failingSince = now;
                    services.counts()
                            .warn(end.resident.id, "has ended, and waits because " + obstacle);
                }
                end.obstacle = obstacle;
                long failing = Math.max(0, now - end.failingSince);
                services.counts()
                        .mark(
                                end.resident,
                                Optional.of(obstacle)
                                        .filter(any -> failing >= WorkflowView.STUCK_MS));
                end.timer =
                        services.timers()
                                .schedule(
                                        Duration.ofMillis(
                                                Math.min(MAX_PAUSE_MS, failing + FIRST_PAUSE_MS)),
                                        () -> retry(end));
            }
        }
        if (abandoned) {
            remove(end);
        }
    }

    private static boolean endPause(Pending end) {
        synchronized (end) {
            boolean waited = end.timer != null;
            Timers.cancel(end.timer);
            end.timer = null;
            return waited;
        }
    }

    private boolean retry(Pending end) {
        boolean waited = endPause(end);
        if (waited) {
            resume(end);
        }
        return waited;
    }

    /** Repeats a refused announcement now; returns false if there is none. */
    boolean retry(String requestId) {
        Pending end = pending.get(requestId);
        return end != null && retry(end);
    }

    /**
     * Gives up a refused announcement. Yields true once that is stored, and false if there is none.
     */
    CompletableFuture<Boolean> abandon(String requestId) {
        Pending end = pending.get(requestId);
        if (end == null) {
            return CompletableFuture.completedFuture(false);
        }
        synchronized (end) {
            if (end.obstacle.isEmpty()) {
                return CompletableFuture.completedFuture(false);
            }
            end.abandoned = true;
        }
        if (endPause(end)) {
            remove(end);
        }
        return end.removed;
    }

    /** Removes an end that is held back, with its result; completes when that is durable. */
    CompletableFuture<?> withdraw(String requestId) {
        Pending end =
                Optional.ofNullable(pending.get(requestId)).orElseThrow(OpenRequests::stopping);
        remove(end);
        results.find(requestId).ifPresent(results::remove);
        return end.removed;
    }

    /** Returns the reason why an end is not announced yet; empty if nothing has refused it. */
    String obstacle(String requestId) {
        Pending end = pending.get(requestId);
        if (end == null) {
            return "";
        }
        synchronized (end) {
            return end.obstacle;
        }
    }

    private void remove(Pending end) {
        WorkflowHandle resident = end.resident;
        pending.remove(resident.id, end);
        end.announcement.ticket().ifPresent(services.ends()::giveBack);
        gone.accept(resident, end.removed);
        // The request goes first: facts without one are only litter.
        var unused =
                store.records
                        .remove(resident.ref)
                        .whenCompleteAsync(
                                (removed, failure) -> {
                                    if (failure == null) {
                                        results.unpin(resident.id);
                                        end.removed.complete(true);
                                    } else {
                                        end.removed.completeExceptionally(
                                                OpenRequest.failure(failure));
                                    }
                                },
                                store::onWorker);
        for (long fact : resident.facts()) {
            store.discard(fact);
        }
    }

    void close() {
        turns.clear();
        for (Pending end : pending.values()) {
            endPause(end);
            end.removed.completeExceptionally(OpenRequests.stopping());
        }
    }
}
