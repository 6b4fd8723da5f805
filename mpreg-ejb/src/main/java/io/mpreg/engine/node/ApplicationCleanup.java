package io.mpreg.engine.node;

import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.List;

/**
 * Lets go of what may still lead to the classes of an application that has gone: removed interests
 * that the router remembers, and whatever the surroundings of the node hold.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class ApplicationCleanup {

    /**
     * When it lets go, from the departure on: what was on its way then may reach the application
     * once more, and be remembered.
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

    /** What the surroundings of the node do when an application has gone. */
    void hook(Runnable action) {
        hook = action;
    }

    /** An application has gone. */
    void begin() {
        release();
        DELAYS.forEach(time -> timers.schedule(time, this::release));
    }

    private void release() {
        hook.run();
        router.letGo();
    }
}
