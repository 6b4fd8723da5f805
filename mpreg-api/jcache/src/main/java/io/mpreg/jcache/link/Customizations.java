package io.mpreg.jcache.link;

import org.jspecify.annotations.Nullable;

/** The end of the objects that a cache's factories have made. */
public final class Customizations {
    private static final System.Logger LOG = System.getLogger("io.mpreg.jcache");

    private Customizations() {}

    /** Closes a loader, writer, policy, listener or filter if it can be closed. */
    public static void close(@Nullable Object made) {
        if (made instanceof AutoCloseable closeable) {
            try {
                closeable.close();
            } catch (Exception e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        made.getClass().getName() + " failed to close",
                        e);
            }
        }
    }
}
