package io.mpreg.ejb;

import io.mpreg.engine.system.OpenParts;
import jakarta.enterprise.context.ApplicationScoped;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The record of what the singleton beans have opened. If one of them fails to start, it closes the
 * parts of all, because a server may keep the started beans of a failed application.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
@ApplicationScoped
public class NodeLifecycle {

    private static final Logger LOG = System.getLogger(NodeLifecycle.class.getName());

    private final OpenParts opened = new OpenParts();
    private volatile @Nullable RuntimeException failure;

    /** Opens the part of one bean. After a failure, every later call repeats that failure. */
    public <T extends AutoCloseable> T open(Supplier<T> opening) {
        RuntimeException earlier = failure;
        if (earlier != null) {
            throw earlier;
        }
        try {
            return opened.add(opening.get());
        } catch (RuntimeException e) {
            failure = e;
            LOG.log(Level.ERROR, "MPREG does not start: {0}", String.valueOf(e));
            opened.close();
            throw e;
        }
    }

    /**
     * Closes the part of one bean on the calling thread; the server's executors may be gone.
     *
     * @return false if a failed start has closed it already
     */
    public boolean close(AutoCloseable part) {
        return opened.close(part);
    }
}
