package io.mpreg.engine.rpc.provider;

import java.util.ArrayList;
import java.util.List;

/**
 * One attempt to run a command at a provider.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class Attempt {

    /** The receiver of an attempt's progress and result; called on any thread. */
    public interface Listener {
        void progressed(double percent, String step);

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
    private volatile State state = State.OPEN;

    public Attempt(Invocation invocation, Listener listener) {
        this.invocation = invocation;
        this.listener = listener;
    }

    Invocation invocation() {
        return invocation;
    }

    /** Whether nobody waits for its end any more. */
    boolean isOver() {
        return state != State.OPEN;
    }

    boolean isCancelled() {
        return state == State.CANCELLED;
    }

    /** Ends the call; nothing happens if it is over. */
    void end(AttemptEnd end) {
        synchronized (lock) {
            if (state != State.OPEN) {
                return;
            }
            state = State.ENDED;
            cancelActions.clear();
        }
        listener.attemptEnded(invocation, end);
    }

    /** Gives the call up and tells those who asked to be told; its end is not reported. */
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
     * Runs an action when the call is cancelled, at once if it has been. Actions run on the
     * cancelling thread: they do not block, throw or run foreign code.
     */
    void onCancel(Runnable action) {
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

    /** Reports how far it is; nothing happens if it is over. */
    void progress(double percent, String step) {
        if (state == State.OPEN) {
            listener.progressed(percent, step);
        }
    }
}
