package io.mpreg.engine.cache.spi;

import io.mpreg.api.cache.RegionSpec;

/** The rule that picks the winner among concurrent writes. */
public enum ConflictResolver {
    /** The latest write wins, by the writers' clocks. */
    LAST_WRITER_WINS,
    /** The highest quality wins, and among equals the latest write. */
    HIGHEST_QUALITY,
    /** The latest write wins until the application writes again; an event lists all values. */
    MANUAL;

    /**
     * Returns the resolver for a region's setting.
     *
     * @param otherwise the node's resolver for VECTOR_CLOCK regions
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
