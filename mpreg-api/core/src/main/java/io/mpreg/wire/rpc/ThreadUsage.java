package io.mpreg.wire.rpc;

import io.mpreg.api.rpc.CommandOutcome.Usage;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The meter of the calling thread's processor time and allocations. */
public final class ThreadUsage {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final @Nullable Method ALLOCATED = allocationCounter();

    private ThreadUsage() {}

    /**
     * Starts measuring. The same thread asks the result for its usage since now, which is empty if
     * the JVM does not count.
     */
    public static Supplier<Optional<Usage>> start() {
        long bytes = allocated();
        long nanos = cpu();
        return () -> {
            long spent = cpu() - nanos;
            long grown = allocated() - bytes;
            return nanos < 0 || spent < 0
                    ? Optional.empty()
                    : Optional.of(
                            new Usage(
                                    spent / 1e6,
                                    bytes < 0 || grown < 0
                                            ? OptionalLong.empty()
                                            : OptionalLong.of(grown)));
        };
    }

    private static long cpu() {
        try {
            return THREADS.getCurrentThreadCpuTime();
        } catch (UnsupportedOperationException e) {
            return -1;
        }
    }

    private static long allocated() {
        try {
            return ALLOCATED == null ? -1 : (Long) ALLOCATED.invoke(THREADS);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            return -1;
        }
    }

    /* Servers hide com.sun.management from the class loaders of applications. */
    private static @Nullable Method allocationCounter() {
        try {
            return Class.forName(
                            "com.sun.management.ThreadMXBean",
                            false,
                            ClassLoader.getPlatformClassLoader())
                    .getMethod("getCurrentThreadAllocatedBytes");
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }
}
