package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.engine.rpc.graph.StageRules;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import java.util.BitSet;

/**
 * The steps of one workflow that wait for a child or a parent, and should look again. A parent may
 * have a thousand, so an announcement wakes only its own step. All look from time to time, because
 * an announcement may get lost. It outlasts the activations of its workflow.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class FamilyNews {

    private static final long PAUSE_MS = 300_000;

    /** The number of waiting steps that lengthens the pause by as much again. */
    private static final int STEPS_PER_PAUSE = 200;

    private final BitSet calls = new BitSet();
    private long lookAt;

    /** Returns whether a call has only found that its relative is not ready yet. */
    static boolean waits(History history, int call) {
        Fact.Pause pause = history.pause(call);
        return pause != null && isWait(history, pause) && !history.isOvertaken(call);
    }

    static boolean isWait(History history, Fact.Pause pause) {
        return pause.error().code().equals(ErrorCode.LIMIT_REACHED.id())
                && StageRules.isOfFamily(history.plan(pause.call()).command().function());
    }

    synchronized void add(int call) {
        calls.set(call);
    }

    /** Notes that a call looks now. */
    synchronized void remove(int call) {
        calls.clear(call);
    }

    /** Returns the time at which a waiting call looks again. */
    synchronized long nextLook(History history, int call, long now) {
        if (now >= lookAt) {
            history.paused().forEach(calls::set);
            lookAt = now + PAUSE_MS * (1 + calls.cardinality() / STEPS_PER_PAUSE);
        }
        return calls.get(call) ? now : lookAt;
    }
}
