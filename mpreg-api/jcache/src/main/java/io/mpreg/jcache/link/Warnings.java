package io.mpreg.jcache.link;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.spi.NodeConventions;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The count of one kind of problem in a cache. The log gets the 1st, 2nd, 4th, 8th one and so on,
 * and no keys, which may be secrets.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Warnings {
    private static final System.Logger LOG = System.getLogger("io.mpreg.jcache");

    private final ErrorCode code;
    private final String problem;
    private final AtomicLong count = new AtomicLong();

    /** Creates the count of a problem, which is a sentence without its reason. */
    public Warnings(ErrorCode code, String cache, String problem) {
        this.code = code;
        this.problem = "cache '" + cache + "': " + problem;
    }

    /** Counts one occurrence. */
    public void add(String reason) {
        long number = count.incrementAndGet();
        if (Long.bitCount(number) == 1) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    code.id()
                            + ": "
                            + NodeConventions.forLog(
                                    problem + " (" + number + " so far): " + reason));
        }
    }

    /** Returns the number of occurrences. */
    public long count() {
        return count.get();
    }
}
