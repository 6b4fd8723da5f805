package io.mpreg.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Threads at a lock count as blocked only after each could have had a processor. */
class LockConvoyTest {
    @Test
    void atAMonitor() {
        Object monitor = new Object();
        check(
                Thread.State.BLOCKED,
                task -> {
                    synchronized (monitor) {
                        task.run();
                    }
                });
    }

    @Test
    void atAReentrantLock() {
        ReentrantLock lock = new ReentrantLock();
        check(
                Thread.State.WAITING,
                task -> {
                    lock.lock();
                    try {
                        task.run();
                    } finally {
                        lock.unlock();
                    }
                });
    }

    private static void check(Thread.State queued, Executor locked) {
        List<Thread> threads =
                Stream.generate(() -> new Thread(() -> locked.execute(() -> {})))
                        .limit(2L * Runtime.getRuntime().availableProcessors())
                        .toList();
        List<ThreadActivity> watched = threads.stream().map(ThreadActivity::new).toList();
        locked.execute(
                () -> {
                    threads.forEach(Thread::start);
                    while (!threads.stream().allMatch(one -> one.getState() == queued)) {
                        Thread.onSpinWait();
                    }
                    int[] blocked =
                            IntStream.rangeClosed(1, 100)
                                    .map(check -> ThreadActivity.count(watched, check).blocked())
                                    .toArray();

                    assertThat(blocked).startsWith(new int[9]).endsWith(threads.size());
                });
    }
}
