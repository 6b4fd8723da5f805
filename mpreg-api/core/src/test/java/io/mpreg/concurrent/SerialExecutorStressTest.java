package io.mpreg.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.concurrent.SerialExecutor.Handler;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each task runs once, alone, and in the order of its sender, whatever the executor does. */
@Timeout(60)
class SerialExecutorStressTest {

    private static final int SENDERS = 4;
    private static final int TASKS = 100_000;

    private final int[] last = new int[SENDERS];
    private final AtomicInteger inside = new AtomicInteger();
    private final CountDownLatch left = new CountDownLatch(SENDERS * TASKS);
    private volatile String fault = "";

    /** Plain fields on purpose: tasks see what earlier ones wrote. */
    private void task(int sender, int number) {
        if (inside.getAndIncrement() != 0) {
            fault = "two tasks at the same time";
        }
        if (last[sender] != number) {
            fault = "task " + number + " of sender " + sender + " after " + last[sender];
        }
        last[sender] = number + 1;
        inside.decrementAndGet();
        left.countDown();
    }

    private void run(Executor executor, boolean here) throws InterruptedException {
        SerialExecutor<Runnable> serial =
                new SerialExecutor<>(executor, 7, Integer.MAX_VALUE, new Handler<>() {});
        ExecutorService senders = Executors.newFixedThreadPool(SENDERS);
        try {
            for (int s = 0; s < SENDERS; s++) {
                int sender = s;
                senders.execute(
                        () -> {
                            for (int i = 0; i < TASKS; i++) {
                                int number = i;
                                if (here && (i & 3) == 0) {
                                    serial.offerHere(() -> task(sender, number));
                                } else {
                                    serial.offer(() -> task(sender, number));
                                }
                            }
                        });
            }
            senders.shutdown();
            assertThat(left.await(50, TimeUnit.SECONDS)).as("all tasks have run").isTrue();
            assertThat(senders.awaitTermination(10, TimeUnit.SECONDS)).isTrue();
        } finally {
            senders.shutdownNow();
        }
        assertThat(fault).isEmpty();
    }

    @Test
    void onThreadsOfAPool() throws InterruptedException {
        run(ForkJoinPool.commonPool(), false);
    }

    @Test
    void onThreadsOfAPoolAndOfCallers() throws InterruptedException {
        run(ForkJoinPool.commonPool(), true);
    }

    @Test
    void onThreadsOfCallers() throws InterruptedException {
        run(Runnable::run, false);
    }

    @Test
    void onAnExecutorThatRefusesNowAndThen() throws InterruptedException {
        AtomicInteger asked = new AtomicInteger();
        run(
                task -> {
                    if (asked.incrementAndGet() % 3 == 0) {
                        throw new RejectedExecutionException();
                    }
                    ForkJoinPool.commonPool().execute(task);
                },
                true);
    }
}
