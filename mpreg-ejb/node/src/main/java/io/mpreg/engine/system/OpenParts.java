package io.mpreg.engine.system;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Function;

/**
 * The open parts of a node or of one of its systems. They close in the reverse order of their
 * opening, and a part that fails to close does not keep the others open.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class OpenParts implements AutoCloseable {

    private static final Logger LOG = System.getLogger(OpenParts.class.getName());

    private final Deque<AutoCloseable> open = new ConcurrentLinkedDeque<>();

    /** Runs a factory that opens several parts, and closes them if the factory fails. */
    public static <T> T allOrNone(Function<OpenParts, T> factory) {
        OpenParts parts = new OpenParts();
        try {
            return factory.apply(parts);
        } catch (RuntimeException | Error e) {
            parts.close();
            throw e;
        }
    }

    /** Closes parts in the given order. */
    public static void closeAll(AutoCloseable... parts) {
        for (AutoCloseable part : parts) {
            try {
                part.close();
            } catch (Exception e) {
                LOG.log(
                        Level.ERROR,
                        "MPREG-1500: "
                                + part.getClass().getSimpleName()
                                + " failed to close; the node continues to stop",
                        e);
            }
        }
    }

    /** Adds a part that has just been opened, and returns it. */
    public <T extends AutoCloseable> T add(T part) {
        open.push(part);
        return part;
    }

    /** Adds an action that undoes a step of the opening. */
    public void onClose(Runnable action) {
        open.push(action::run);
    }

    /** Closes one part ahead of the others, and returns false if it is closed already. */
    public boolean close(AutoCloseable part) {
        boolean wasOpen = open.remove(part);
        if (wasOpen) {
            closeAll(part);
        }
        return wasOpen;
    }

    @Override
    public void close() {
        for (AutoCloseable part = open.poll(); part != null; part = open.poll()) {
            closeAll(part);
        }
    }
}
