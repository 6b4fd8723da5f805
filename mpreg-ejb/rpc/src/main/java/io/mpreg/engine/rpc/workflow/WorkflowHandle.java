package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.gate.UserLimits;
import io.mpreg.engine.rpc.fit.RemainingCalls;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Origin;
import io.mpreg.engine.rpc.history.Parent;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.engine.rpc.peer.WorkflowPosition;
import io.mpreg.wire.rpc.TriggeredCalls;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The part of an open request that stays on the heap while nothing of it runs. There may be
 * hundreds of thousands, so it holds references to its records and little else.
 *
 * <p><b>Threads.</b> The fields without a remark belong to its current activation.
 */
final class WorkflowHandle {

    /** The approximate heap size with two facts, its alarm and its place in the index. */
    static final int BYTES = 302;

    private static final long[] NO_FACTS = {};
    private static final Watch[] NO_WATCHES = {};

    final String id;
    final long since;
    final long digest;

    /** Its functions change with its stages. */
    volatile Origin origin;

    final Priority priority;

    /** The text of its carried values, so that a search reads no record. */
    final String carried;

    /** The signal that it carries; null for any other request. */
    final @Nullable CarriedSignal signal;

    /** Whether a function has triggered it, by publishing a message. */
    final boolean chained;

    /** Whether it is undone only on purpose. */
    final boolean onPurpose;

    /** The size of the request's record. */
    final int size;

    /** The reference of the request's record; 0 until it is stored. */
    volatile long ref;

    /** The references of its facts, oldest first, with spare room. Guarded by this. */
    private long[] facts = NO_FACTS;

    private int factCount;

    volatile Watch[] watches = NO_WATCHES;

    /** Its waits whose time is over, by their indexes. */
    Map<Integer, OverdueWait> overdue = Map.of();

    /** The milliseconds by which the store's clock is ahead of the times in its records. */
    volatile long shift;

    /**
     * The time until which a former owner may have begun steps without a stored start; 0 for none.
     */
    long uncertainUntil;

    /** The time of the next try of the calls that have met an obstacle. */
    long retryAt;

    /** Whether the start of the request has been reported. */
    boolean begun;

    /** Whether it was submitted in this period, so that it has had no former owner. */
    boolean submittedHere;

    /** Whether this owner has stopped it, so that no former one has begun a compensation. */
    boolean stoppedHere;

    /** Whether a try has a stored start, and no stored end. */
    volatile boolean trying;

    /** Whether its waits have begun in this period. */
    boolean resumed = true;

    /** The time of its alarm. It changes under the lock of the alarms. */
    volatile long wakeAt = Waits.NEVER;

    volatile WorkflowState state = WorkflowState.WAITING;
    volatile boolean stuck;
    volatile @Nullable StopCause cause;

    /** The first round that is not final; 0 without stages. */
    volatile int round;

    /** The id of its parent, while it is a child whose steps are done. */
    volatile @Nullable String awaitedParent;

    /** Whether another workflow waits for its end. */
    volatile boolean watched;

    /** Whether a workflow that it waits for has changed since its last try began. */
    volatile boolean hurried;

    /** Whether it is a cancellation that expires early, to make room for newer ones. */
    volatile boolean displaced;

    /** The limits of the user who has submitted it; null if there are none. */
    @Nullable UserLimits limits;

    // Guarded by this.
    boolean active;

    boolean inLine;
    private String obstacle = "";
    private RemainingCalls.@Nullable Group remaining;
    private boolean removed;
    private @Nullable FamilyNews news;

    /** Null once the request is stored. */
    volatile @Nullable PendingStore storing;

    /** The end of the move during which it starts nothing; failed while that move is in doubt. */
    volatile @Nullable CompletableFuture<?> halt;

    /** True while another store offers it, and still answers for it. */
    volatile boolean offered;

    /** True once another store has it. */
    volatile boolean moved;

    /** Yields the result; null until somebody waits for it. Guarded by this. */
    private @Nullable CompletableFuture<Payload> result;

    WorkflowHandle(StoredCall call, Origin origin) {
        this.id = call.requestId();
        this.since = call.since();
        this.digest = shortDigest(call.digest());
        this.origin = origin;
        this.carried = call.carried();
        this.signal = CarriedSignal.of(call);
        this.priority = call.request().priority();
        this.chained = TriggeredCalls.continuesChain(call.request());
        this.onPurpose = call.undoesOnPurpose();
        this.size = call.payload().size();
    }

    /**
     * Returns the first 64 bits of a digest, which is enough to tell two requests of one id apart.
     */
    static long shortDigest(String hex) {
        return hex.length() < 16 ? 0 : HexFormat.fromHexDigitsToLong(hex, 0, 16);
    }

    long bytes() {
        return (signal == null ? 1L : 2L) * BYTES + id.length() + heapOf(carried);
    }

    /** Returns the approximate heap size of the text of some values. */
    static long heapOf(String carried) {
        return carried.isEmpty() ? 0 : 48 + 2L * carried.length();
    }

    CompletableFuture<Void> stored() {
        PendingStore pending = storing;
        return pending == null ? CompletableFuture.completedFuture(null) : pending.stored;
    }

    synchronized FamilyNews news() {
        if (news == null) {
            news = new FamilyNews();
        }
        return news;
    }

    WorkflowPosition position() {
        return new WorkflowPosition(
                state, digest, round, Optional.ofNullable(awaitedParent), carried);
    }

    /**
     * Takes its position from its history, and returns whether that is news to its parent or
     * children.
     *
     * @param stopping whether a stop is being stored
     */
    boolean moveTo(History history, boolean stopping) {
        String parent =
                history.awaitedParent().filter(any -> !stopping).map(Parent::id).orElse(null);
        boolean news =
                (parent != null && awaitedParent == null)
                        || (history.openRound() > round && history.graph.hasChildren());
        round = history.openRound();
        awaitedParent = parent;
        return news;
    }

    /** Counts the calls that it has still to make, in place of those counted before. */
    synchronized void countIn(RemainingCalls all, History history) {
        regroup(all, removed || history.isComplete() ? null : all.join(origin.kind(), history));
    }

    /** Ends that count for good, because it has left its store. */
    synchronized void removeFrom(RemainingCalls all) {
        removed = true;
        regroup(all, null);
    }

    private void regroup(RemainingCalls all, RemainingCalls.@Nullable Group next) {
        if (remaining != null) {
            all.leave(remaining);
        }
        remaining = next;
    }

    synchronized boolean isActive() {
        return active;
    }

    synchronized long[] facts() {
        return Arrays.copyOf(facts, factCount);
    }

    synchronized void addFact(long added) {
        if (factCount == facts.length) {
            facts = Arrays.copyOf(facts, factCount + 1 + factCount / 2);
        }
        facts[factCount++] = added;
    }

    synchronized void removeFact(long removed) {
        for (int i = factCount - 1; i >= 0; i--) {
            if (facts[i] == removed) {
                System.arraycopy(facts, i + 1, facts, i, --factCount - i);
                return;
            }
        }
    }

    /** Returns the future result; null if the request has ended, so that its result is stored. */
    synchronized @Nullable CompletableFuture<Payload> awaitResult() {
        if (result == null && !state.isFinal() && !moved) {
            result = new CompletableFuture<>();
        }
        return result;
    }

    /** Keeps the latest failure of a call, but only for callers that wait. */
    synchronized void noteObstacle(String message) {
        if (result != null) {
            obstacle = message;
        }
    }

    synchronized String obstacle() {
        return obstacle;
    }

    /** Takes the future that callers wait for, if there is one. */
    synchronized Optional<CompletableFuture<Payload>> takeAwaited() {
        Optional<CompletableFuture<Payload>> awaited = Optional.ofNullable(result);
        result = null;
        return awaited;
    }
}
