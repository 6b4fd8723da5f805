package io.mpreg.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The pool serves tasks that block and wait for each other, within its limits. */
class WorkerPoolTest {

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final WorkerPool pool = new WorkerPool(2, 8, 4, Thread::new, this::later);

    @AfterEach
    void close() {
        pool.close();
        clock.shutdownNow();
    }

    @Test
    void growsForTasksThatWaitForEachOther() throws Exception {
        CyclicBarrier together = new CyclicBarrier(6);
        List<CompletableFuture<Void>> tasks = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            tasks.add(CompletableFuture.runAsync(() -> pass(together), pool));
        }
        CompletableFuture.allOf(tasks.toArray(CompletableFuture[]::new)).get(30, TimeUnit.SECONDS);
        assertThat(pool.threads()).isGreaterThan(2);
    }

    @Test
    void growsForTasksThatWaitInSockets() throws Exception {
        int waiting = 20;
        List<Socket> accepted = new ArrayList<>();
        try (ServerSocket server = new ServerSocket(0, waiting, InetAddress.getLoopbackAddress());
                WorkerPool sockets = new WorkerPool(2, 64, 1000, Thread::new, this::later)) {
            server.setSoTimeout(15_000);
            for (int i = 0; i < waiting; i++) {
                sockets.execute(() -> read(server));
            }
            // The last resort of one thread a second would not get there in time.
            await().atMost(Duration.ofSeconds(15)).until(() -> sockets.threads() >= waiting);
            while (accepted.size() < waiting) {
                accepted.add(server.accept());
            }
            for (Socket socket : accepted) {
                socket.close();
            }
        }
    }

    private static void read(ServerSocket server) {
        try (Socket socket = new Socket(server.getInetAddress(), server.getLocalPort())) {
            assertThat(socket.getInputStream().read()).isNegative();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void addsNoThreadForTasksThatComputeUntilAllHaveStoodStillForLong() {
        Deque<Runnable> checks = new ConcurrentLinkedDeque<>();
        AtomicLong millis = new AtomicLong();
        AtomicInteger computing = new AtomicInteger();
        AtomicBoolean done = new AtomicBoolean();
        try (WorkerPool busy =
                new WorkerPool(
                        2,
                        8,
                        100,
                        Thread::new,
                        (delay, check) ->
                                checks.add(
                                        () -> {
                                            millis.addAndGet(delay.toMillis());
                                            check.run();
                                        }))) {
            for (int i = 0; i < 6; i++) {
                busy.execute(
                        () -> {
                            computing.incrementAndGet();
                            while (!done.get()) {
                                Thread.onSpinWait();
                            }
                        });
            }
            try {
                await().until(() -> computing.get() == 2);
                int count = 0;
                for (; millis.get() < 800; count++) {
                    checks.remove().run();
                }
                assertThat(busy.threads()).isEqualTo(2);
                assertThat(count).as("the checks while nothing changes").isLessThan(40);
                while (millis.get() < 1200) {
                    checks.remove().run();
                }
                assertThat(busy.threads()).isEqualTo(3);
            } finally {
                done.set(true);
            }
        }
    }

    @Test
    void aShutdownLetsTheAcceptedTasksRunUndisturbed() throws Exception {
        CountDownLatch gate = new CountDownLatch(1);
        try (WorkerPool one = new WorkerPool(1, 1, 4, Thread::new, this::later)) {
            one.execute(() -> pass(gate));
            CompletableFuture<Boolean> interrupted =
                    CompletableFuture.supplyAsync(Thread::interrupted, one);
            one.shutdown();
            gate.countDown();
            assertThat(interrupted.get(30, TimeUnit.SECONDS)).isFalse();
        }
    }

    @Test
    void shrinksWhenNothingBlocksAnyMore() throws Exception {
        growsForTasksThatWaitForEachOther();
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(
                        () -> {
                            for (int i = 0; i < 3; i++) {
                                CompletableFuture.runAsync(() -> {}, pool)
                                        .get(30, TimeUnit.SECONDS);
                            }
                            assertThat(pool.threads()).isLessThanOrEqualTo(2);
                        });
    }

    @Test
    void replacesItsThreadsWhileTheyWorkAndLosesNoTask() throws Exception {
        Set<Thread> before = ConcurrentHashMap.newKeySet();
        Set<Thread> after = ConcurrentHashMap.newKeySet();
        CyclicBarrier together = new CyclicBarrier(3);
        CountDownLatch gate = new CountDownLatch(1);
        for (int i = 0; i < 2; i++) {
            pool.execute(
                    () -> {
                        before.add(Thread.currentThread());
                        pass(together);
                        pass(gate);
                    });
        }
        pass(together);
        pool.renew();
        gate.countDown();
        List<CompletableFuture<Void>> tasks = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            tasks.add(CompletableFuture.runAsync(() -> after.add(Thread.currentThread()), pool));
        }
        CompletableFuture.allOf(tasks.toArray(CompletableFuture[]::new)).get(30, TimeUnit.SECONDS);
        assertThat(before).hasSize(2).doesNotContainAnyElementsOf(after);
        await().atMost(Duration.ofSeconds(30))
                .until(() -> before.stream().noneMatch(Thread::isAlive));
    }

    @Test
    void refusesAndCountsWhatFindsNoRoom() throws Exception {
        CountDownLatch gate = new CountDownLatch(1);
        int taken = 0;
        try {
            while (taken < 100) {
                pool.execute(() -> pass(gate));
                taken++;
            }
        } catch (RejectedExecutionException expected) {
            assertThat(taken).isBetween(6, 12);
        } finally {
            gate.countDown();
        }
        assertThat(pool.refused()).isEqualTo(1);
    }

    @Test
    void givesEachTaskToTheThreadThatHasRestedLeast() throws Exception {
        CyclicBarrier together = new CyclicBarrier(2);
        Set<Thread> both = ConcurrentHashMap.newKeySet();
        Runnable meet =
                () -> {
                    both.add(Thread.currentThread());
                    pass(together);
                };
        CompletableFuture.allOf(
                        CompletableFuture.runAsync(meet, pool),
                        CompletableFuture.runAsync(meet, pool))
                .get(30, TimeUnit.SECONDS);
        Set<Thread> used = new HashSet<>();
        for (int i = 0; i < 10; i++) {
            await().pollInterval(Duration.ofMillis(1))
                    .until(
                            () ->
                                    both.stream()
                                            .map(LockSupport::getBlocker)
                                            .allMatch(Condition.class::isInstance));
            used.add(
                    CompletableFuture.supplyAsync(Thread::currentThread, pool)
                            .get(30, TimeUnit.SECONDS));
        }
        assertThat(used).hasSize(1);
    }

    @Test
    void losesNoTaskWhileThreadsAreRenewedAndFail() throws Exception {
        int tasks = 20_000;
        CountDownLatch done = new CountDownLatch(2 * tasks);
        try (WorkerPool busy =
                new WorkerPool(3, 6, 2 * tasks, WorkerPoolTest::quiet, this::later)) {
            for (int i = 0; i < tasks; i++) {
                boolean fails = i % 1000 == 1;
                busy.execute(
                        () -> {
                            busy.execute(done::countDown);
                            done.countDown();
                            if (fails) {
                                throw new IllegalStateException("a task fails");
                            }
                        });
                if (i % 1000 == 500) {
                    busy.renew();
                }
            }
            assertThat(done.await(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    private static Thread quiet(Runnable work) {
        Thread thread = new Thread(work);
        thread.setUncaughtExceptionHandler((ended, failure) -> {});
        return thread;
    }

    @Test
    void refusesATaskForWhichNoThreadCanBeCreated() throws Exception {
        AtomicBoolean fails = new AtomicBoolean(true);
        ThreadFactory factory =
                work -> {
                    if (fails.getAndSet(false)) {
                        throw new IllegalStateException("no thread");
                    }
                    return new Thread(work);
                };
        List<String> ran = new CopyOnWriteArrayList<>();
        try (WorkerPool one = new WorkerPool(1, 1, 4, factory, (delay, task) -> {})) {
            assertThatThrownBy(() -> one.execute(() -> ran.add("refused"))).hasMessage("no thread");
            CompletableFuture.runAsync(() -> ran.add("taken"), one).get(30, TimeUnit.SECONDS);
            assertThat(one.refused()).isEqualTo(1);
        }
        assertThat(ran).containsExactly("taken");
    }

    @Test
    void anInterruptDoesNotReachTheNextTask() throws Exception {
        try (WorkerPool one = new WorkerPool(1, 1, 4, Thread::new, this::later)) {
            one.execute(() -> Thread.currentThread().interrupt());
            assertThat(
                            CompletableFuture.supplyAsync(Thread::interrupted, one)
                                    .get(30, TimeUnit.SECONDS))
                    .isFalse();
        }
    }

    @Test
    void itsEndInterruptsARunningTaskAndWaitsForIt() {
        CountDownLatch running = new CountDownLatch(1);
        AtomicBoolean interrupted = new AtomicBoolean();
        pool.execute(
                () -> {
                    running.countDown();
                    pass(new CountDownLatch(1));
                    interrupted.set(Thread.interrupted());
                });
        pass(running);
        pool.close();
        assertThat(interrupted).isTrue();
        assertThat(pool.threads()).isZero();
    }

    @Test
    void itsEndRunsTheWaitingTasksInterrupted() {
        CountDownLatch running = new CountDownLatch(1);
        List<Boolean> interrupted = new CopyOnWriteArrayList<>();
        try (WorkerPool one = new WorkerPool(1, 1, 4, Thread::new, this::later)) {
            one.execute(
                    () -> {
                        running.countDown();
                        pass(new CountDownLatch(1));
                    });
            pass(running);
            one.execute(() -> interrupted.add(Thread.interrupted()));
            one.execute(() -> interrupted.add(Thread.interrupted()));
        }

        assertThat(interrupted).containsExactly(true, true);
    }

    @Test
    void takesNothingAfterItsEnd() {
        pool.close();
        assertThatThrownBy(() -> pool.execute(() -> {}))
                .isInstanceOf(RejectedExecutionException.class);
    }

    private static void pass(CyclicBarrier barrier) {
        try {
            barrier.await();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static void pass(CountDownLatch gate) {
        try {
            gate.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void later(Duration delay, Runnable action) {
        var unused = clock.schedule(action, delay.toNanos(), TimeUnit.NANOSECONDS);
    }
}
