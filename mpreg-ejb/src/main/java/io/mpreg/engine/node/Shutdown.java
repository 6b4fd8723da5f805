package io.mpreg.engine.node;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Closes the parts of a node in order, and continues when one of them fails. */
final class Shutdown {

    private static final Logger LOG = System.getLogger(Shutdown.class.getName());

    private Shutdown() {}

    static void closeAll(Iterable<? extends AutoCloseable> parts) {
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
}
