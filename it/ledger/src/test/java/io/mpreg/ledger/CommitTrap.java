package io.mpreg.ledger;

import java.util.Random;
import java.util.concurrent.CountDownLatch;

/**
 * The means to catch work in its middle, although the kit settles before a fault. While it is set,
 * threads stop by chance just before or after their commit.
 */
final class CommitTrap {

    private final Thread driver = Thread.currentThread();
    private final Random random;
    private volatile CountDownLatch released = new CountDownLatch(0);

    CommitTrap(long seed) {
        random = new Random(seed);
    }

    void set() {
        released = new CountDownLatch(1);
    }

    void release() {
        released.countDown();
    }

    boolean isTestThread() {
        return Thread.currentThread().equals(driver);
    }

    /** Holds any thread but the test's, by chance. */
    void holdOneIn(int commits) {
        CountDownLatch latch = released;
        if (latch.getCount() > 0 && !isTestThread() && random.nextInt(commits) == 0) {
            try {
                latch.await();
            } catch (InterruptedException killed) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
