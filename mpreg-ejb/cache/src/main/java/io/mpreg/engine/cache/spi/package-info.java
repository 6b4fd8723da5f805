/**
 * Settings, names and values of the cache, and its transport port. The configuration, the node and
 * the other cache packages use them. Start at {@link io.mpreg.engine.cache.spi.CacheSettings}.
 */
@NullMarked
package io.mpreg.engine.cache.spi;

import org.jspecify.annotations.NullMarked;
