package io.mpreg.engine.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** The rules of a scheduler and its loops, on a pool that can be made to refuse. */
class SchedulerTest {

    private final VirtualTime time = new VirtualTime();
    private final List<String> ran = new ArrayList<>();
    private boolean refusing;
    private boolean stopping;
    private final Scheduler scheduler =
            new Scheduler(
                    this::submit,
                    new Platform(time, time, this::submit, Thread::new),
                    () -> stopping);
    private final SerialLoop loop = scheduler.loop();

    private void submit(Runnable task) {
        if (refusing) {
            throw new RejectedExecutionException();
        }
        time.schedule(Duration.ZERO, task);
    }

    private Runnable task(String name) {
        return () -> ran.add(name);
    }

    private void advance(int millis) {
        time.advance(Duration.ofMillis(millis));
    }

    @Test
    void aRefusedTaskWaitsForThePoolAndNeverRunsOnItsCaller() {
        refusing = true;
        scheduler.execute(task("a"));
        advance(1_000);
        assertThat(ran).isEmpty();

        refusing = false;
        advance(50);
        assertThat(ran).containsExactly("a");
        assertThat(time.pending()).isZero();
    }

    @Test
    void refusedTasksRunWithoutThePoolOnceItsOwnerStops() {
        refusing = true;
        scheduler.execute(task("earlier"));
        stopping = true;
        scheduler.execute(task("later"));
        assertThat(ran).containsExactly("later");

        advance(50);
        assertThat(ran).containsExactly("later", "earlier");
    }

    @Test
    void aLoopKeepsItsOrderWhileThePoolRefuses() {
        refusing = true;
        loop.execute(task("a"));
        refusing = false;
        loop.execute(task("b"));
        loop.executeHere(task("c"));
        assertThat(ran).isEmpty();

        advance(50);
        assertThat(ran).containsExactly("a", "b", "c");
        assertThat(loop.isIdle()).isTrue();
    }

    @Test
    void aTaskThatThrowsEndsNeitherTheLoopNorItsOwnRepetition() {
        Runnable failing =
                () -> {
                    ran.add("failed");
                    throw new IllegalStateException("expected by the test");
                };
        SerialLoop.Step step = loop.step(failing);
        step.wake();
        loop.execute(task("next"));
        advance(0);
        step.wake();
        loop.every(Duration.ofMillis(10), failing);
        advance(20);

        assertThat(ran).containsExactly("failed", "next", "failed", "failed", "failed");
    }

    @Test
    void wakeUpsBeforeAStepShareItAndOneDuringItCausesAnother() {
        SerialLoop.Step[] step = new SerialLoop.Step[1];
        step[0] =
                loop.step(
                        () -> {
                            ran.add("step");
                            if (ran.size() == 1) {
                                step[0].wake();
                            }
                        });
        step[0].wake();
        step[0].wake();
        step[0].wake();
        advance(0);

        assertThat(ran).hasSize(2);
    }

    @Test
    void aStepHasOneTimerAtATime() {
        SerialLoop.Step step = loop.step(task("step"));
        step.wakeAfter(Duration.ofMillis(10));
        step.wakeAfter(Duration.ofMillis(20));
        advance(100);
        assertThat(ran).hasSize(1);

        step.wakeAfter(Duration.ofMillis(10));
        advance(10);
        assertThat(ran).hasSize(2);
    }

    @Test
    void aClosedLoopRunsNothingAndLeavesNoTimer() {
        loop.every(Duration.ofMillis(10), task("tick"));
        advance(10);
        loop.execute(task("dropped"));
        loop.close();
        advance(100);

        assertThat(ran).containsExactly("tick");
        assertThat(time.pending()).isZero();
    }

    @Test
    void aConditionIsPolledUntilItHoldsOrTheLimitHasPassed() {
        Duration limit = Duration.ofSeconds(1);
        CompletableFuture<Boolean> met = scheduler.until(() -> !ran.isEmpty(), limit);
        CompletableFuture<Boolean> failing =
                scheduler.untilAnswered(
                        () -> CompletableFuture.failedFuture(new IllegalStateException()), limit);
        advance(500);
        assertThat(met).isNotDone();

        ran.add("now");
        advance(25);
        assertThat(met).isCompletedWithValue(true);
        assertThat(failing).isNotDone();

        advance(475);
        assertThat(failing).isCompletedWithValue(false);
    }
}
