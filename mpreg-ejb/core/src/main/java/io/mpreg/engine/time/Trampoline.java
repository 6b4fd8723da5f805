package io.mpreg.engine.time;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;

/**
 * An executor that runs tasks on the calling thread. A task submitted by another task runs after
 * it, not inside it, so chains of tasks need no deep stack.
 *
 * <p>It saves short tasks a thread hop. Unlike a serial executor, it never makes the tasks of one
 * thread wait for those of another.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class Trampoline implements Executor {

    /**
     * The tasks of a thread, the running one first. A JDK type, so that it pins no class loader.
     */
    private final ThreadLocal<ArrayDeque<Runnable>> waiting =
            ThreadLocal.withInitial(() -> new ArrayDeque<>(4));

    @Override
    public void execute(Runnable task) {
        ArrayDeque<Runnable> here = waiting.get();
        boolean runs = !here.isEmpty();
        here.add(task);
        if (runs) {
            return;
        }
        try {
            Runnable next;
            while ((next = here.peekFirst()) != null) {
                next.run();
                here.pollFirst();
            }
        } finally {
            here.clear();
        }
    }
}
