package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.rpc.workflow.RandomSaga.Step;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The world outside the nodes: the functions of random sagas, and the rules for their runs. */
final class SagaAudit {

    final Map<String, RandomSaga> sagas = new LinkedHashMap<>();
    final List<String> violations = new ArrayList<>();

    private final Timers timers;

    SagaAudit(Timers timers) {
        this.timers = timers;
    }

    private void expect(boolean condition, RandomSaga saga, Step step, String otherwise) {
        if (!condition) {
            violations.add(saga.id + ":" + step.name + " " + otherwise);
        }
    }

    /**
     * Runs a command.
     *
     * @param late true if the call has waited in a paused provider, which nobody can call back
     */
    Object run(RpcContext call, boolean late) {
        String[] key = call.idempotencyKey().split(":", -1);
        RandomSaga saga = sagas.get(key[0]);
        Step step = saga.step(key[1]);
        if (late && step.settled) {
            return 0;
        }
        expect(!step.settled, saga, step, "runs again, although its outcome is stored");
        for (Step earlier : step.ancestors) {
            expect(earlier.tookEffect, saga, step, "runs before " + earlier.name);
            expect(!earlier.undoBegun || late, saga, step, "runs after undoing " + earlier.name);
            earlier.settled = true;
        }
        for (int i = 0; i < step.arguments.size(); i++) {
            see(saga, step.arguments.get(i), call.arg(i, Integer.class));
        }
        boolean fails = step.failsForGood || step.failuresLeft-- > 0;
        step.tookEffect |= !fails;
        return answer(step, fails, ++step.runs, () -> {});
    }

    /** Runs a compensation; {@code late} is as for {@link #run}. */
    Object undo(RpcContext call, boolean late) {
        String[] key = call.idempotencyKey().split("[:.]", -1);
        RandomSaga saga = sagas.get(key[0]);
        Step step = saga.step(key[1]);
        expect(step.tookEffect, saga, step, "is undone without having run");
        see(saga, step, call.arg(0, Integer.class));
        for (Step other : saga.steps) {
            if (other.compensated && other.tookEffect && other.ancestors.contains(step)) {
                expect(other.undone, saga, step, "is undone before " + other.name);
            }
            if (other.undoBegun && step.ancestors.contains(other) && !late) {
                expect(false, saga, step, "is undone again, after " + other.name);
            }
        }
        step.undoBegun = true;
        boolean fails = step.undoFailuresLeft-- > 0;
        return answer(step, fails, 1, () -> step.undone = true);
    }

    private void see(RandomSaga saga, Step step, int value) {
        expect(step.seenValue == 0 || step.seenValue == value, saga, step, "has had two values");
        step.seenValue = value;
        step.settled = true;
    }

    private CompletableFuture<Integer> answer(Step step, boolean fails, int value, Runnable done) {
        CompletableFuture<Integer> answer = new CompletableFuture<>();
        Runnable end =
                () -> {
                    if (fails) {
                        answer.completeExceptionally(
                                // After a crash only a refusal settles a step.
                                step.failsForGood && step.runs > 3
                                        ? new MpregRefusalException("BROKEN", "out of order")
                                        : new IllegalStateException("out of order"));
                    } else {
                        done.run();
                        answer.complete(value);
                    }
                };
        if (step.millis == 0) {
            end.run();
        } else {
            timers.schedule(Duration.ofMillis(step.millis), end);
        }
        return answer;
    }

    /** Notes the commands that a status shows as succeeded. */
    void saw(WorkflowStatus status) {
        RandomSaga saga = sagas.get(status.info().requestId());
        status.steps().stream()
                .filter(step -> step.call().state() == WorkflowStatus.CallState.SUCCEEDED)
                .forEach(step -> saga.step(step.name()).settled = true);
    }

    /** Takes an announcement. A redelivery is told from a second one by its acknowledgement. */
    void announced(Delivery<?> delivery) {
        RandomSaga saga = sagas.get(delivery.headers().get(EndTarget.REQUEST).orElseThrow());
        Optional<String> state = delivery.headers().get(EndTarget.STATE);
        if (saga.announced.isPresent() && !saga.announced.equals(state)) {
            violations.add(saga.id + " has ended as " + saga.announced + " and " + state);
        }
        saga.announced = state;
        var unused = delivery.ack().thenAccept(done -> saga.acknowledgedEnds += done ? 1 : 0);
    }

    /** Checks a saga after all has come to rest. */
    void check(RandomSaga saga, Optional<RpcResult> found) {
        if (found.isEmpty()) {
            assertThat(saga.confirmed).as("%s is confirmed, but has no result", saga.id).isFalse();
            assertThat(saga.steps).as("%s has run", saga.id).noneMatch(step -> step.runs > 0);
            return;
        }
        RpcResult result = found.get();
        assertThat(result.state()).as("%s: %s", saga.id, result).isIn(ends(saga));
        boolean succeeded = result.state() == WorkflowState.SUCCEEDED;
        for (Step step : saga.steps) {
            assertThat(step.undone)
                    .as("%s:%s is undone: %s", saga.id, step.name, result)
                    .isEqualTo(!succeeded && step.compensated && step.tookEffect);
            assertThat(step.tookEffect || !succeeded)
                    .as("%s:%s has run", saga.id, step.name)
                    .isTrue();
            if (step.seenValue != 0) {
                assertThat(result.result(step.name).as(Integer.class)).isEqualTo(step.seenValue);
            }
        }
        assertThat(saga.announced)
                .as("the announcement of %s", saga.id)
                .isEqualTo(saga.request.onEnd().map(any -> result.state().name()));
        assertThat(saga.acknowledgedEnds).as("announcements of %s", saga.id).isLessThan(2);
    }

    private static Set<WorkflowState> ends(RandomSaga saga) {
        Set<WorkflowState> ends = EnumSet.noneOf(WorkflowState.class);
        if (saga.cancelTried) {
            ends.add(WorkflowState.CANCELLED);
        }
        if (saga.fails()) {
            ends.add(saga.hasCompensations() ? WorkflowState.COMPENSATED : WorkflowState.FAILED);
        } else if (!saga.cancelled) {
            ends.add(WorkflowState.SUCCEEDED);
        }
        return ends;
    }
}
