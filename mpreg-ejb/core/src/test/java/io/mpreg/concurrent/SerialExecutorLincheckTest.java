package io.mpreg.concurrent;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * In every explored interleaving, tasks never overlap, each runs once and in its thread's order,
 * and a pause follows the last one. The executor runs work on the calling thread and refuses every
 * second submission.
 */
@Tag("slow")
public class SerialExecutorLincheckTest {

    private final AtomicInteger offered = new AtomicInteger();
    private final AtomicInteger submissions = new AtomicInteger();
    private final SerialExecutor<Runnable> serial =
            new SerialExecutor<>(
                    this::execute,
                    2,
                    100,
                    new SerialExecutor.Handler<>() {
                        @Override
                        public void paused() {
                            ranAtPause = ran;
                        }
                    });

    // Plain fields: overlapping tasks would lose an update.
    private int ran;
    private int ranAtPause;
    private boolean outOfOrder;

    private void execute(Runnable work) {
        if (submissions.incrementAndGet() % 2 == 0) {
            throw new RejectedExecutionException();
        }
        work.run();
    }

    @Operation
    public void offerTwo() {
        boolean[] firstRan = {false};
        offered.addAndGet(2);
        serial.offer(
                () -> {
                    firstRan[0] = true;
                    ran++;
                });
        serial.offerHere(
                () -> {
                    outOfOrder |= !firstRan[0];
                    ran++;
                });
    }

    @Validate
    public void validate() {
        if (ran != offered.get() || ranAtPause != ran || outOfOrder || !serial.isIdle()) {
            throw new IllegalStateException(
                    "offered %s, ran %d, at the last pause %d, out of order: %b"
                            .formatted(offered, ran, ranAtPause, outOfOrder));
        }
    }

    @Test
    void runsEveryTaskOnceAndInOrder() {
        new ModelCheckingOptions()
                .threads(3)
                .actorsPerThread(1)
                .actorsBefore(0)
                .actorsAfter(0)
                .iterations(1)
                .invocationsPerIteration(1000)
                .check(SerialExecutorLincheckTest.class);
    }
}
