package io.mpreg.concurrent;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the effects of an action, such as frames to flush or threads to wake, and carries them
 * out once the action is over. Actions may nest: the outermost one of a thread collects for all of
 * them.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; each has a collection of its own.
 *
 * @param <C> the collection; used by one thread only
 */
public final class Gatherer<C> {

    @SuppressWarnings("ThreadLocalUsage") // each gatherer needs its own collection
    private final ThreadLocal<@Nullable C> current = new ThreadLocal<>();

    private final Supplier<C> opened;
    private final Consumer<C> finished;

    /**
     * Creates a gatherer.
     *
     * @param opened creates the collection of an outermost action
     * @param finished carries out the collected effects, even if the action failed; the thread
     *     collects nothing meanwhile
     */
    public Gatherer(Supplier<C> opened, Consumer<C> finished) {
        this.opened = opened;
        this.finished = finished;
    }

    /** Runs an action. If it is an outermost one, its effects have taken place at the return. */
    public void during(Runnable action) {
        if (current.get() != null) {
            action.run();
            return;
        }
        C mine = opened.get();
        current.set(mine);
        try {
            action.run();
        } finally {
            // Removing the entry would cost the next action a new weak reference.
            current.set(null);
            finished.accept(mine);
        }
    }

    /** Returns the collection of the calling thread; null if it runs no such action. */
    public @Nullable C current() {
        return current.get();
    }
}
