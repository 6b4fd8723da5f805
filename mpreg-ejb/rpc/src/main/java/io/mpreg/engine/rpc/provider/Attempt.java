package io.mpreg.engine.rpc.provider;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to run a command at a provider.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Attempt {

    /** The receiver of an attempt's progress and result; called on any thread. */
    public interface Listener {
        void progressed(double percent, String step);

        /** Begins the time of a step anew, because it has only waited so far. */
        default void renewed() {}

        /** Handles the result; called once, unless the attempt was cancelled. */
        void attemptEnded(Invocation invocation, AttemptEnd end);
    }

    private enum State {
        OPEN,
        ENDED,
        CANCELLED
    }

    private final Invocation invocation;
    private final Listener listener;
    private final Object lock = new Object();
    private final List<Runnable> cancelActions = new ArrayList<>(1);
    private volatile long waited;
    private volatile State state = State.OPEN;
    private volatile @Nullable Measurement measurement;
    private volatile @Nullable String node;

    public Attempt(Invocation invocation, Listener listener) {
        this.invocation = invocation;
        this.listener = listener;
    }

    public Invocation invocation() {
        return invocation;
    }

    /** Returns whether the attempt has ended or was cancelled. */
    boolean isOver() {
        return state != State.OPEN;
    }

    boolean isCancelled() {
        return state == State.CANCELLED;
    }

    /** Ends the attempt, unless it is already over. */
    public void end(AttemptEnd end) {
        synchronized (lock) {
            if (state != State.OPEN) {
                return;
            }
            state = State.ENDED;
            cancelActions.clear();
        }
        listener.attemptEnded(invocation, end);
    }

    /** Cancels the attempt and runs its cancel actions. The listener is not notified. */
    public void cancel() {
        List<Runnable> actions;
        synchronized (lock) {
            if (state != State.OPEN) {
                return;
            }
            state = State.CANCELLED;
            actions = List.copyOf(cancelActions);
            cancelActions.clear();
        }
        actions.forEach(Runnable::run);
    }

    /**
     * Runs an action on cancellation, or at once if the attempt is already cancelled. The action
     * runs on the cancelling thread and must not block, throw or run application code.
     */
    public void onCancel(Runnable action) {
        synchronized (lock) {
            if (state == State.OPEN) {
                cancelActions.add(action);
                return;
            }
        }
        if (isCancelled()) {
            action.run();
        }
    }

    /** Reports that a step has only waited so far. */
    public void renew() {
        if (state == State.OPEN) {
            listener.renewed();
        }
    }

    /** Returns the time of its timeout at its provider, which a wait there puts off. */
    public long deadline() {
        return invocation.deadline() + waited;
    }

    void waited(long nanos) {
        waited = nanos;
        renew();
    }

    /** Reports progress, unless the attempt is over. */
    public void progress(double percent, String step) {
        if (state == State.OPEN) {
            listener.progressed(percent, step);
        }
    }

    /** Records the provider's measurement, before the attempt ends. */
    public void measured(Measurement taken) {
        measurement = taken;
    }

    /** Returns the provider's measurement; null if there is none. */
    public @Nullable Measurement measurement() {
        return measurement;
    }

    /** Records the node that a provider of several nodes has chosen, before the attempt ends. */
    public void ranOn(String chosen) {
        node = chosen;
    }

    /** Returns the node that the provider has chosen; null if it has named none. */
    public @Nullable String node() {
        return node;
    }
}
