package io.mpreg.engine.cache.spi;

import io.mpreg.api.cache.RegionSpec;
import java.util.Map;

/** Compares requested settings with those of a region. The engine's cache clients implement it. */
public interface RegionDifferences {
    /** The actual and the requested value of a setting. A duration of 0 means no limit. */
    record Difference(Object has, Object asked) {}

    /**
     * Returns the differing settings by their names in {@link RegionSpec}; none if the region does
     * not exist. Empty settings match any value, and so do the default mode, policy and conflict
     * rule.
     */
    Map<String, Difference> differences(RegionSpec asked);
}
