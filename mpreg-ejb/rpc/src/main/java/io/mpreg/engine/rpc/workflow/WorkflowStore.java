package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.queue.spi.client.RecordQueue;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Origin;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The records of one queue of requests, during one period in which this node serves it.
 *
 * <p><b>Threads.</b> Thread-safe. The futures complete on a thread of the store.
 */
final class WorkflowStore {

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
    private static final int MAX_ORIGINS = 1_024;

    final WorkflowServices services;
    final RecordQueue records;
    final IdGuard guard;

    /** The time until which absent nodes may have made calls of which it has no record, or 0. */
    volatile long recoveredAt;

    private final LongSupplier clock;

    // Guarded by itself.
    private final Map<Origin, Origin> origins = RecentMap.lastUsed(MAX_ORIGINS);

    private final Set<WorkflowHandle> postponed = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    WorkflowStore(WorkflowServices services, RecordQueue records, LongSupplier clock, boolean own) {
        this.services = services;
        this.records = records;
        this.clock = clock;
        this.guard = new IdGuard(services, own, clock);
    }

    /** Returns the time by which requests age, in milliseconds since 1970. */
    long now() {
        return clock.getAsLong();
    }

    /** Returns the time by the clock with which a request has begun. */
    long now(WorkflowHandle resident) {
        return now() - resident.shift;
    }

    UnrecordedSteps unrecorded(WorkflowHandle resident, History history, Waits waits) {
        return new UnrecordedSteps(history, waits, recoveredAt - resident.shift);
    }

    /** Returns whether a request is held back, and then runs an action at the end of the hold. */
    boolean postpones(WorkflowHandle resident, Runnable afterwards) {
        RecordQueue.Quarantine hold =
                records.quarantine(resident.since + resident.shift).orElse(null);

        if (hold != null) {
            services.counts().mark(resident, hold.reason());
            if (hold.reason().isPresent()) {
                // An old copy lacks the starts that were stored after it was made.
                resident.uncertainUntil = now(resident);
            }
            if (postponed.add(resident)) {
                hold.end()
                        .thenRun(
                                () -> {
                                    postponed.remove(resident);
                                    afterwards.run();
                                });
            }
        }
        return hold != null;
    }

    Origin origin(Origin wanted) {
        synchronized (origins) {
            return origins.computeIfAbsent(wanted, first -> first);
        }
    }

    /** Stores a record, and tries only once. */
    CompletableFuture<Long> append(Payload record) {
        return closed
                ? CompletableFuture.failedFuture(OpenRequests.stopping())
                : records.append(
                        new RecordQueue.Item(services.host().ulids().next(), Headers.NONE, record));
    }

    /** Stores a fact without a value, and tries only once. */
    CompletableFuture<Long> append(WorkflowHandle resident, Fact fact) {
        return append(new FactRecord(resident.id, resident.since, fact, Payload.NULL).encode());
    }

    /**
     * Stores a record, and tries until it succeeds or this store closes.
     *
     * @param refused gets the first refusal
     */
    CompletableFuture<Long> keep(Payload record, Consumer<MpregException> refused) {
        return append(record)
                .exceptionallyCompose(
                        failure -> {
                            CompletableFuture<Long> stored = new CompletableFuture<>();
                            if (!closed) {
                                refused.accept(OpenRequest.failure(failure));
                            }
                            appendLater(record, stored);
                            return stored;
                        });
    }

    private void appendLater(Payload record, CompletableFuture<Long> stored) {
        if (closed) {
            stored.completeExceptionally(OpenRequests.stopping());
            return;
        }
        Runnable endWait = services.waiting().add(record.size());
        later(
                RETRY_AFTER,
                () -> {
                    // The store may need the memory that the record has booked.
                    endWait.run();
                    var unused =
                            append(record)
                                    .whenComplete(
                                            (ref, failure) -> {
                                                if (failure == null) {
                                                    stored.complete(ref);
                                                } else {
                                                    appendLater(record, stored);
                                                }
                                            });
                });
    }

    /** Runs a task on a worker after a delay. */
    Timers.Timer later(Duration delay, Runnable task) {
        return services.timers().schedule(delay, () -> onWorker(task));
    }

    /** Runs a task on a worker; while the pool refuses, it asks again. */
    void onWorker(Runnable task) {
        try {
            services.workers().execute(task);
        } catch (RejectedExecutionException e) {
            if (closed) {
                task.run();
            } else {
                later(Duration.ofMillis(10), task);
            }
        }
    }

    StoredCall request(long ref) {
        return StoredCall.read(records.read(ref).payload());
    }

    FactRecord fact(long ref) {
        return FactRecord.decode(records.read(ref).payload());
    }

    /** Removes a record that nothing needs. If that fails, the next recovery removes it. */
    void discard(long ref) {
        var unused = records.remove(ref);
    }

    /**
     * Fails after the close. A store that has closed has forgotten everything, which proves
     * nothing.
     */
    void requireOpen() {
        if (closed) {
            throw OpenRequests.stopping();
        }
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
    }
}
