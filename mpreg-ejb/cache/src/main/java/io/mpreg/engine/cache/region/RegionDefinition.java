package io.mpreg.engine.cache.region;

import io.mpreg.api.cache.RegionSpec;

/**
 * The settings of a region and their origin.
 *
 * @param owner the user or application that made it; empty for none
 * @param configured whether a caller gave the settings, as opposed to a first write
 */
public record RegionDefinition(String name, RegionSpec spec, String owner, boolean configured) {}
