package io.mpreg.engine.queue.backup;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.time.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The owner's side of backups and restores: the open snapshots and attempts, and the steps on them.
 * A session that is not used for ten minutes ends.
 *
 * <p><b>Threads.</b> Thread-safe. Steps may block.
 */
final class BackupSessions {
    private static final int MAX_SESSIONS = 16;
    private static final Duration IDLE = Duration.ofMinutes(10);

    private final QueueHomes homes;
    private final QueueContext shared;
    private final Gate gate;
    private final Executor workers;
    private final Map<Long, Session> sessions = new ConcurrentHashMap<>();

    /** A snapshot or an attempt, with the member that has asked for it. */
    private final class Session {
        final Member from;
        final LiveQueue queue;
        volatile @Nullable SnapshotReader reader;
        volatile @Nullable RestoreWriter writer;
        volatile @Nullable TransitWriter transit;
        volatile long usedAt = shared.now();
        volatile CompletableFuture<?> step = CompletableFuture.completedFuture(true);

        Session(Member from, LiveQueue queue) {
            this.from = from;
            this.queue = queue;
        }

        CompletableFuture<Integer> write(BackupBlock block) {
            return block.kind() == BackupBlock.Kind.TRANSIT
                    ? Objects.requireNonNull(transit).write(TransitBlock.of(block))
                    : Objects.requireNonNull(writer).write(block);
        }
    }

    BackupSessions(QueueHomes homes, Gate gate, Executor workers) {
        this.homes = homes;
        this.shared = homes.served().shared();
        this.gate = gate;
        this.workers = workers;
    }

    CompletableFuture<Optional<BackupBlock>> answer(Member from, BackupStep step) {
        if (step.verb() == BackupStep.Verb.CLOSE) {
            end(step.session());
            return done(BackupStep.NONE);
        }
        if (step.verb() == BackupStep.Verb.READ) {
            return Objects.requireNonNull(session(step).reader)
                    .read(workers)
                    .thenApply(Optional::of);
        }
        authorize(gate.permissions(step.caller()), step);
        LiveQueue queue = pin(step.queue());
        if (queue == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return queue.pins()
                .unpinAfter(
                        () ->
                                step.verb() == BackupStep.Verb.OPEN
                                        ? open(from, queue, step)
                                        : restore(from, queue, step).thenApply(Optional::of));
    }

    private @Nullable LiveQueue pin(String name) {
        LiveQueue own = homes.nodeLocal(name);
        return own == null ? homes.pinServed(name) : own.pin() ? own : null;
    }

    static void authorize(Permissions by, BackupStep step) {
        if (TransitKind.of(step.queue()).isPresent()) {
            // This internal queue holds messages on their way to many other queues or clusters, so
            // no single queue's permission applies. Check only the general right to back up or
            // restore. The node that runs the job checks the right for each destination.
            by.authorize(
                    Action.TRANSPORT,
                    step.verb() == BackupStep.Verb.OPEN
                            ? QueueBackups.CREATE
                            : QueueBackups.RESTORE);
        } else if (step.verb() == BackupStep.Verb.OPEN) {
            by.authorizeSaving(step.queue());
        } else {
            by.authorize(Action.ADMINISTER, step.queue());
            by.authorize(Action.SEND, step.queue());
        }
    }

    private CompletableFuture<Optional<BackupBlock>> open(
            Member from, LiveQueue queue, BackupStep step) {
        CompletableFuture<Void> gap = queue.pins().betweenJobs();
        Optional<SnapshotReader> taken = SnapshotReader.take(queue);
        if (taken.isEmpty()) {
            return gap.applyToEither(shared.workers.pause(Scheduler.POLL), any -> true)
                    .thenCompose(any -> open(from, queue, step));
        }
        SnapshotReader reader = taken.get();
        boolean opened = false;
        try {
            // A leader without its lease may have been replaced, and its snapshot could lack
            // messages that the new leader has confirmed. The empty result makes the caller look
            // for the owner again.
            if (queue.isClosed() || !queue.shared().store.mayDeliver()) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            add(from, queue, step).reader = reader;
            opened = true;
            return done(
                    new BackupBlock(
                            BackupBlock.Kind.QUEUE,
                            (int) Math.min(Integer.MAX_VALUE, reader.head().expected()),
                            reader.head().toBytes()));
        } finally {
            if (!opened) {
                reader.close();
            }
        }
    }

    private CompletableFuture<BackupBlock> restore(Member from, LiveQueue queue, BackupStep step) {
        return switch (step.verb()) {
            case CHECK ->
                    CompletableFuture.completedFuture(
                            BackupBlock.json(
                                    BackupBlock.Kind.QUEUE_END,
                                    Map.of(
                                            "way",
                                            RestoreWriter.way(
                                                            queue,
                                                            QueueHead.of(step.block().body()),
                                                            RestoreProgress.in(
                                                                    queue, step.series()),
                                                            step.merge())
                                                    .name())));
            case BEGIN -> begin(from, queue, step).thenApply(begun -> BackupStep.NONE);
            case FORWARD -> {
                add(from, queue, step).transit =
                        new TransitWriter(queue, TransitBlock.of(step.block()));
                yield CompletableFuture.completedFuture(BackupStep.NONE);
            }
            case RESUME ->
                    RestoreWriter.resume(
                                    queue,
                                    QueueHead.of(step.block().body()),
                                    step.series(),
                                    workers)
                            .thenApply(resumed -> BackupStep.NONE);
            case WRITE ->
                    write(queue, step, session -> session.write(step.block()))
                            .thenApply(
                                    added ->
                                            new BackupBlock(
                                                    BackupBlock.Kind.QUEUE_END,
                                                    added,
                                                    new byte[0]));
            default ->
                    write(queue, step, session -> Objects.requireNonNull(session.writer).end())
                            .thenApply(ended -> BackupStep.NONE);
        };
    }

    /*
     * Begins a restore. An earlier attempt on this queue may still be writing after its requesting
     * node was lost, so end its session and wait for its last step.
     */
    private CompletableFuture<?> begin(Member from, LiveQueue queue, BackupStep step) {
        List<CompletableFuture<?>> earlier = new ArrayList<>();
        Session session;
        synchronized (this) {
            sessions.forEach(
                    (number, other) -> {
                        if (other.queue == queue && other.reader == null) {
                            sessions.remove(number);
                            earlier.add(other.step.handle((value, failure) -> true));
                        }
                    });
            session = add(from, queue, step);
            session.step = CompletableFuture.allOf(earlier.toArray(CompletableFuture<?>[]::new));
        }
        return inTurn(
                step,
                session,
                () -> {
                    RestoreWriter writer =
                            new RestoreWriter(
                                    queue,
                                    QueueHead.of(step.block().body()),
                                    step.series(),
                                    step.merge(),
                                    workers);
                    session.writer = writer;
                    return writer.begin();
                });
    }

    private <T> CompletableFuture<T> write(
            LiveQueue queue, BackupStep step, Function<Session, CompletableFuture<T>> work) {
        Session session = session(step);
        if (session.queue != queue) {
            throw QueueBackups.moved(step.queue());
        }
        return inTurn(step, session, () -> work.apply(session));
    }

    private <T> CompletableFuture<T> inTurn(
            BackupStep step, Session session, Supplier<CompletableFuture<T>> work) {
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        CompletableFuture<?> before;
        synchronized (this) {
            session(step);
            before = session.step;
            session.step = over;
        }
        return before.thenComposeAsync(any -> work.get(), before.isDone() ? Runnable::run : workers)
                .whenComplete((value, failure) -> over.complete(true));
    }

    private synchronized Session add(Member from, LiveQueue queue, BackupStep step) {
        if (sessions.size() >= MAX_SESSIONS) {
            throw MpregLimitException.of(
                    "this node copies "
                            + MAX_SESSIONS
                            + " queues for backups and restores; try again",
                    MAX_SESSIONS);
        }
        Session session = new Session(from, queue);
        sessions.put(step.session(), session);
        return session;
    }

    private Session session(BackupStep step) {
        Session session = sessions.get(step.session());
        if (session == null) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the owner of queue '"
                            + step.queue()
                            + "' has given up the copy: it was idle for "
                            + IDLE.toMinutes()
                            + " minutes, a link was lost, or another restore has begun");
        }
        session.usedAt = shared.now();
        return session;
    }

    /**
     * Ends the sessions that are idle, or whose member is lost. One that writes stays until its
     * step has ended.
     */
    void tidy(Predicate<Member> lost) {
        sessions.forEach(
                (number, session) -> {
                    if (session.step.isDone()
                            && (lost.test(session.from)
                                    || shared.now() - session.usedAt > IDLE.toMillis())) {
                        end(number);
                    }
                });
    }

    private void end(long number) {
        Session session = sessions.get(number);
        if (session != null && session.step.isDone() && sessions.remove(number, session)) {
            SnapshotReader reader = session.reader;
            if (reader != null) {
                reader.close();
            }
        }
    }

    private static CompletableFuture<Optional<BackupBlock>> done(BackupBlock block) {
        return CompletableFuture.completedFuture(Optional.of(block));
    }
}
