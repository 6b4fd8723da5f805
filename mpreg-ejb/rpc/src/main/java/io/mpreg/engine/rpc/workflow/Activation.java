package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.MpregException;
import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One stay of a request on the heap: its serial executor and its turns. It loads the workflow, lets
 * it advance after each task, and ends when nothing is under way.
 *
 * <p><b>Threads.</b> {@link #post} and {@link #expect} are thread-safe; all else runs in its tasks.
 */
final class Activation implements SerialExecutor.Handler<Runnable>, WorkflowHost {

    private static final Logger LOG = System.getLogger(Activation.class.getName());

    private static final long RETRY_AFTER_MS = 5_000;
    private static final int TASKS_PER_TURN = 256;

    /**
     * The parts that the activations of a store share.
     *
     * @param stays the turns to be on the heap without a turn to make calls
     * @param ended gets each workflow that leaves the heap, under the lock of its handle
     */
    record Shared(
            WorkflowStore store,
            Turns stays,
            FunctionTurns calls,
            Alarms alarms,
            Consumer<WorkflowHandle> ended) {}

    /** The source of the workflow. */
    interface Loader {

        /**
         * Reads it.
         *
         * @param next the stage that this activation has just stored; null at first
         */
        Workflow load(WorkflowHost host, @Nullable LoadedCall next);
    }

    private final SerialExecutor<Runnable> serial;
    private final Shared all;
    private final WorkflowStore store;
    private final WorkflowHandle resident;

    /** The number of tasks that are announced and have not begun. Guarded by the resident. */
    private int expected;

    private volatile boolean admitted;
    private final Loader loader;

    /** The heap that it has booked for its workflow. */
    private long booked;

    private @Nullable Workflow workflow;

    /** The functions for which it has a turn. */
    private final Set<String> turns = new HashSet<>(2);

    private boolean visits = true;
    private boolean over;

    Activation(Shared all, WorkflowHandle resident, Loader loader) {
        this.all = all;
        this.store = all.store;
        this.resident = resident;
        this.loader = loader;
        // The graph bounds the tasks of its calls, and their senders those from outside.
        this.serial = new SerialExecutor<>(this::execute, TASKS_PER_TURN, Integer.MAX_VALUE, this);
    }

    private void execute(Runnable work) {
        if (admitted) {
            store.onWorker(work);
        } else {
            all.stays.take(
                    () -> {
                        admitted = true;
                        store.onWorker(work);
                    });
        }
    }

    /** Announces a task, so that the activation lasts until it has run. Guarded by the resident. */
    void expect() {
        expected++;
    }

    @Override
    public SerialExecutor<Runnable> serial() {
        return serial;
    }

    @Override
    public boolean expectsMore() {
        synchronized (resident) {
            return expected > 0 || resident.storing != null;
        }
    }

    /** Runs a task that was announced. */
    void post(Runnable task) {
        serial.offer(
                () -> {
                    synchronized (resident) {
                        expected--;
                    }
                    task.run();
                });
    }

    /** Returns the workflow, which it loads at first; null if the request has ended. */
    @Nullable Workflow workflow() {
        store.requireOpen();
        if (resident.state.isFinal() || resident.moved) {
            return null;
        }
        return workflow != null ? workflow : load(null);
    }

    private Workflow load(@Nullable LoadedCall next) {
        Workflow loaded = loader.load(this, next);
        workflow = loaded;
        store.services.memory().release(booked);
        booked = resident.size + loaded.planBytes();
        store.services.memory().add(booked);
        return loaded;
    }

    /**
     * Replaces the workflow once it has stored its next stage. If that fails, the next turn reads
     * it anew.
     */
    private void followStage() {
        Workflow former = workflow;
        if (former != null && !store.isClosed()) {
            former.nextStage()
                    .ifPresent(
                            next -> {
                                workflow = null;
                                former.handOver(() -> load(next));
                            });
        }
    }

    /** Takes over a turn to call a function. */
    void grantTurn(String function) {
        if (!turns.add(function)) {
            all.calls.giveBack(resident, function);
        }
    }

    @Override
    public boolean takeTurn(String function, boolean joinsLine) {
        if (!turns.contains(function) && !all.calls.take(resident, function, joinsLine)) {
            return false;
        }
        turns.add(function);
        endVisit();
        return true;
    }

    private void endVisit() {
        if (visits) {
            visits = false;
            all.stays.giveBack();
        }
    }

    private void giveBackUnusedTurns() {
        for (Iterator<String> each = turns.iterator(); each.hasNext(); ) {
            String function = each.next();
            if (workflow == null || store.isClosed() || !workflow.needsTurn(function)) {
                each.remove();
                all.calls.giveBack(resident, function);
            }
        }
    }

    @Override
    public void run(Runnable task) {
        if (over) {
            // Only the timers of tries that have ended come so late.
            return;
        }
        long wakeAt = Waits.NEVER;

        try {
            task.run();
            followStage();
            Workflow open = store.isClosed() ? null : workflow();
            wakeAt = open == null ? Waits.NEVER : open.advance();
        } catch (RuntimeException e) {
            // The facts are whole, so the next turn decides anew.
            wakeAt = store.now(resident) + RETRY_AFTER_MS;
            if (!store.isClosed() && store.records.isCurrent()) {
                if (!resident.stuck && !(e instanceof MpregException)) {
                    LOG.log(
                            Logger.Level.ERROR,
                            "workflow " + LogText.of(resident.id) + " has met an internal error",
                            LogText.of(e));
                }
                store.services
                        .counts()
                        .mark(resident, Optional.of("it cannot be read or advanced: " + e));
            }
        }
        boolean idle = workflow == null || workflow.isIdle() || store.isClosed();
        all.alarms.set(resident, wakeAt);
        giveBackUnusedTurns();
        if (idle) {
            endUnlessExpected();
        }
    }

    private void endUnlessExpected() {
        synchronized (resident) {
            if (expected > 0) {
                return;
            }
        }
        // The next activation may begin as soon as the resident is free.
        if (workflow != null) {
            workflow.suspend();
        }
        synchronized (resident) {
            if (expected > 0) {
                return;
            }
            all.ended.accept(resident);
            over = true;
        }
        store.services.memory().release(booked);
        endVisit();
    }
}
