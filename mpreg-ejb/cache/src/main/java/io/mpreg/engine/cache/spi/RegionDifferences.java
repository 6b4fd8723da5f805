package io.mpreg.engine.cache.spi;

import io.mpreg.api.cache.RegionSpec;
import java.util.Map;

/** Requested settings against those of a region. The engine's cache clients implement it. */
public interface RegionDifferences {
    /** The actual and the requested value of a setting. A duration of 0 means no limit. */
    record Difference(Object has, Object asked) {}

    /**
     * Returns the differing settings by their names in {@link RegionSpec}; none if the region does
     * not exist. Empty settings match any value, and unless they are declared, so do the default
     * mode, policy and rules.
     */
    Map<String, Difference> differences(RegionSpec asked, boolean declared);

    /** Configures or declares the region, and returns whether it is new. */
    boolean configure(RegionSpec spec, boolean declared);
}
