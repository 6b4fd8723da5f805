/**
 * Regions with their locks, indexes, limits and loads in flight. Cache operations and the cluster
 * change entries through them. Start at {@link io.mpreg.engine.cache.region.Region}.
 */
@NullMarked
package io.mpreg.engine.cache.region;

import org.jspecify.annotations.NullMarked;
