package io.mpreg.engine.cache.spi;

import io.mpreg.api.cache.RegionSpec;

/** Which of several writes counts whose writers did not know of each other. */
public enum ConflictResolver {
    /** The last one by the clocks of the writers. */
    LAST_WRITER_WINS,
    /** The one of the highest quality, and among equals the last. */
    HIGHEST_QUALITY,
    /** The last one until somebody writes what is right; an event tells of all. */
    MANUAL;

    /**
     * The resolver of a region.
     *
     * @param otherwise what the node uses for regions that only order by vector clocks
     */
    public static ConflictResolver of(RegionSpec.Conflict conflict, ConflictResolver otherwise) {
        return switch (conflict) {
            case LAST_WRITER_WINS -> LAST_WRITER_WINS;
            case VECTOR_CLOCK -> otherwise;
            case HIGHEST_QUALITY -> HIGHEST_QUALITY;
            case MANUAL -> MANUAL;
        };
    }
}
