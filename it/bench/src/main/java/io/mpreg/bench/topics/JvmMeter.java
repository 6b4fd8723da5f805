package io.mpreg.bench.topics;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;

/** Readings of the heap, and of the calling thread's processor time and allocation. */
public final class JvmMeter {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private JvmMeter() {}

    /** Returns the calling thread's processor time in nanoseconds. */
    public static long ran() {
        return THREADS.getCurrentThreadCpuTime();
    }

    /** Bytes that are alive, after a full collection. */
    static long live() {
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /** Bytes that the calling thread has allocated so far. */
    static long allocated() {
        return THREADS.getCurrentThreadAllocatedBytes();
    }

    /** Returns the bytes that the live threads have allocated so far. */
    public static long allocatedByAll() {
        return Arrays.stream(THREADS.getThreadAllocatedBytes(THREADS.getAllThreadIds())).sum();
    }
}
