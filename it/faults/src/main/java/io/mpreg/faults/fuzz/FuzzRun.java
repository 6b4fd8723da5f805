package io.mpreg.faults.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Several fuzz clients at once, beside a well-behaved client. */
final class FuzzRun {

    private final int port;
    private final int connections;
    private final Bystander bystander;

    FuzzRun(int port, int connections, Bystander bystander) {
        this.port = port;
        this.connections = connections;
        this.bystander = bystander;
    }

    /** The number of frames sent, and the number of connections by close code. */
    record Result(long sent, Map<Integer, AtomicInteger> closes) {}

    /**
     * Sends the given number of frames, or stops at the time limit.
     *
     * @param harmless whether all frames are valid
     */
    Result run(long frames, boolean harmless, long seed, long limitSeconds)
            throws InterruptedException {
        AtomicLong left = new AtomicLong(frames);
        AtomicLong sent = new AtomicLong();
        Map<Integer, AtomicInteger> closes = new ConcurrentSkipListMap<>();
        List<Thread> attackers = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            FuzzClient attacker =
                    new FuzzClient(port, i % 2 == 1, harmless, seed * 1000 + i, left, sent, closes);
            Thread thread = new Thread(attacker, "fuzz-" + i);
            thread.setDaemon(true);
            thread.start();
            attackers.add(thread);
        }
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(limitSeconds);
        while (attackers.stream().anyMatch(Thread::isAlive)) {
            if (System.nanoTime() > end) {
                left.set(0);
            }
            bystander.round();
        }
        return new Result(sent.get(), closes);
    }
}
