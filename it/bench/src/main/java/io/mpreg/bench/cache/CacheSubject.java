package io.mpreg.bench.cache;

import java.util.Map;

/** A cache that is measured. Each has a loop of its own, so that none slows another's down. */
interface CacheSubject extends AutoCloseable {

    /**
     * Carries out operations from one position to another; returns how many reads found something.
     */
    long run(Access access, int from, int to) throws Exception;

    /** Returns the settings of a result, with a peer's facts added. */
    default Map<String, Object> describe(Map<String, Object> settings) {
        return settings;
    }

    @Override
    default void close() throws Exception {}
}
