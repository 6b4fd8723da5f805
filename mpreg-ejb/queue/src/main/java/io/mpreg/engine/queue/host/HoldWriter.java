package io.mpreg.engine.queue.host;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.queue.state.DeliveryState;
import io.mpreg.engine.queue.state.HeldCopies.Claim;
import io.mpreg.engine.queue.state.HeldCopies.Entry;
import io.mpreg.engine.queue.state.HeldCopies.Settlement;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Holds and settles copies in running queues, and stores that. An operation begins when all writes
 * of the one before it, on the same hold in the same queue, have ended.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class HoldWriter {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private record Key(LiveQueue queue, HoldId id) {}

    /** The end of the last operation on each hold that has an open one. */
    private final Map<Key, CompletableFuture<Void>> turns = new ConcurrentHashMap<>();

    /** Holds deliveries of a caller's consumers. */
    public CompletableFuture<Void> hold(
            LiveQueue queue, Caller caller, HoldId id, Set<Claim> claims, boolean inOrder) {
        return inTurn(
                queue,
                id,
                () ->
                        store(
                                queue,
                                queue.call(s -> s.holds().hold(id, claims, of(caller))),
                                inOrder));
    }

    private static CompletableFuture<Void> store(
            LiveQueue queue, List<Entry> entries, boolean inOrder) {
        Durability asked = queue.settings().durability();
        Durability level = inOrder ? Durability.MEMORY : asked;
        QueueStore store = queue.shared().store;
        return asked == Durability.MEMORY
                ? DONE
                : Futures.forAll(entries, one -> write(done -> one.writeTo(store, level, done)));
    }

    /** Ends the hold of some deliveries. A rollback also fails those that are in flight. */
    public CompletableFuture<Void> settle(
            LiveQueue queue,
            Caller caller,
            HoldId id,
            Set<Claim> claims,
            HoldOutcome outcome,
            boolean inOrder) {
        return inTurn(
                queue, id, () -> end(queue, plan(queue, caller, id, claims, outcome), inOrder));
    }

    private static List<Settlement> plan(
            LiveQueue queue, Caller caller, HoldId id, Set<Claim> claims, HoldOutcome outcome) {
        return queue.call(
                state -> {
                    List<Entry> held = state.holds().find(id, claims);
                    if (outcome == HoldOutcome.ROLLBACK && held.size() < claims.size()) {
                        state.holds().failUnheld(claims, of(caller));
                    }
                    return held.stream()
                            .map(one -> state.holds().settlement(one, outcome))
                            .toList();
                });
    }

    private static CompletableFuture<Void> end(
            LiveQueue queue, List<Settlement> settlements, boolean inOrder) {
        QueueStore store = queue.shared().store;
        if (settlements.isEmpty()) {
            // The transaction holds none of the requested messages here. If this node has lost the
            // leadership without noticing, it may hold them at the new leader. So confirm the
            // leadership before reporting success.
            return write(store::confirmLead).thenCompose(confirmed -> DONE);
        }
        // Force the commit or rollback to disk, even if the queue's durability is only OS. The
        // coordinator forgets the transaction afterwards, so messages that were held again after a
        // power loss would stay held forever. Two cases need no force. A MEMORY queue stores no
        // holds. With inOrder, the queue shares the coordinator's journal, so this write reaches
        // the disk before the one that forgets the transaction.
        Durability level =
                inOrder || queue.settings().durability() == Durability.MEMORY
                        ? Durability.MEMORY
                        : Durability.DISK;
        queue.settlements().prepareHeld(settlements);
        CompletableFuture<Void> stored =
                Futures.forAll(settlements, one -> write(done -> one.writeTo(store, level, done)));
        return after(
                queue,
                stored,
                () -> {
                    queue.settlements().applyHeld(settlements);
                    return DONE;
                });
    }

    private static Predicate<DeliveryState> of(Caller caller) {
        return delivery -> caller.isOwner(LiveQueue.local(delivery).consumer().caller().owner());
    }

    private static WriteResult write(Consumer<WriteResult> write) {
        WriteResult result = new WriteResult();
        try {
            write.accept(result);
        } catch (MpregException e) {
            result.failed(e);
        }
        return result;
    }

    /*
     * Runs the next step after a write. The store's thread completes writes and must not read or
     * block, so the step runs on a worker unless the write is already done.
     */
    private static CompletableFuture<Void> after(
            LiveQueue queue,
            CompletableFuture<Void> before,
            Supplier<CompletableFuture<Void>> next) {
        return before.isDone()
                ? before.thenCompose(done -> next.get())
                : before.thenComposeAsync(done -> next.get(), queue.shared().workers);
    }

    private CompletableFuture<Void> inTurn(
            LiveQueue queue, HoldId id, Supplier<CompletableFuture<Void>> operation) {
        Key key = new Key(queue, id);
        CompletableFuture<Void> mine = new CompletableFuture<>();
        CompletableFuture<Void> before = turns.put(key, mine);
        return bounded(
                queue,
                after(queue, before == null ? DONE : before, operation)
                        .whenComplete(
                                (done, failure) -> {
                                    turns.remove(key, mine);
                                    mine.complete(null);
                                }));
    }

    /*
     * Fails the caller's future after PATIENCE, without cancelling the work. The next operation of
     * the same transaction on this queue still waits until the work has ended.
     */
    private static CompletableFuture<Void> bounded(LiveQueue queue, CompletableFuture<Void> work) {
        if (work.isDone()) {
            return work;
        }
        CompletableFuture<Void> answer = work.copy();
        Timers.Timer timer =
                queue.shared()
                        .workers
                        .after(PATIENCE, () -> answer.completeExceptionally(late(queue)));
        return answer.whenComplete((done, failure) -> timer.cancel());
    }

    private static MpregException late(LiveQueue queue) {
        return MpregException.of(
                ErrorCode.TIMED_OUT,
                "the store of queue '"
                        + queue.name()
                        + "' did not answer within "
                        + PATIENCE.toMillis()
                        + " ms; check its disk");
    }
}
