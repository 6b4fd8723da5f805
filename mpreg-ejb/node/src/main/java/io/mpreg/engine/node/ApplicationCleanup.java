package io.mpreg.engine.node;

import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.List;

/**
 * Drops references to the classes of a stopped application, such as cached routes, so that they can
 * be unloaded.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class ApplicationCleanup {

    /**
     * The delays after which the cleanup repeats, because messages in flight can create new
     * references.
     */
    private static final List<Duration> DELAYS =
            List.of(Duration.ofMillis(50), Duration.ofSeconds(1), Duration.ofSeconds(10));

    private final UnifiedRouter router;
    private final Timers timers;
    private volatile Runnable hook = () -> {};

    ApplicationCleanup(UnifiedRouter router, Timers timers) {
        this.router = router;
        this.timers = timers;
    }

    /** Sets an action that runs with each cleanup. */
    void hook(Runnable action) {
        hook = action;
    }

    /** Starts the cleanup after an application has stopped. */
    void begin() {
        release();
        DELAYS.forEach(time -> timers.schedule(time, this::release));
    }

    private void release() {
        hook.run();
        router.letGo();
    }
}
