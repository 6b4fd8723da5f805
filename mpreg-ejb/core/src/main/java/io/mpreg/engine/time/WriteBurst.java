package io.mpreg.engine.time;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes that one thread hands to the stores in a row, without waiting for any of them. The writing
 * threads are woken at its end, so that an idle one does not force the first write alone while the
 * others arrive. A writer that is busy takes them as they come, which costs no force either.
 *
 * <p><b>Threads.</b> Confined to the thread that has begun it.
 */
public final class WriteBurst implements AutoCloseable {

    private static final ThreadLocal<@Nullable WriteBurst> CURRENT = new ThreadLocal<>();

    private final @Nullable WriteBurst outer = CURRENT.get();
    private final List<Runnable> wakes = new ArrayList<>(1);

    private WriteBurst() {}

    /** Begins a burst on the calling thread. */
    public static WriteBurst begin() {
        WriteBurst burst = new WriteBurst();
        CURRENT.set(burst);
        return burst;
    }

    /**
     * Wakes a writer at the end of the calling thread's burst, or at once if it has none.
     *
     * @param writer the same object for each write to one store
     */
    public static void wake(Runnable writer) {
        WriteBurst burst = CURRENT.get();
        if (burst == null) {
            writer.run();
        } else if (!burst.wakes.contains(writer)) {
            burst.wakes.add(writer);
        }
    }

    @Override
    public void close() {
        CURRENT.set(outer);
        wakes.forEach(Runnable::run);
    }
}
