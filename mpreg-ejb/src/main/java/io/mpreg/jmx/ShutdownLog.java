package io.mpreg.jmx;

import io.mpreg.api.spi.ServerRuntime;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * Keeps Open Liberty's log open while the JVM shuts down. After SIGTERM, a hook of the JDK resets
 * the log manager before the node has stopped; that of Liberty has a switch against this.
 */
public final class ShutdownLog {
    private static final Logger LOG = System.getLogger(ShutdownLog.class.getName());

    private ShutdownLog() {}

    /**
     * Turns the resets of a log manager off, if it can, and returns the action that undoes this.
     */
    public static Runnable keepOpen(Object manager) {
        try {
            if ((boolean) manager.getClass().getMethod("isResetEnabled").invoke(manager)) {
                manager.getClass().getMethod("disableReset").invoke(manager);
                return () -> enableReset(manager);
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            ServerRuntime.missingOnLiberty(
                    e, "the last lines of the log may be lost after SIGTERM");
        }
        return () -> {};
    }

    private static void enableReset(Object manager) {
        try {
            manager.getClass().getMethod("enableReset").invoke(manager);
        } catch (ReflectiveOperationException e) {
            LOG.log(Level.DEBUG, "the log manager keeps its reset turned off", e);
        }
    }
}
