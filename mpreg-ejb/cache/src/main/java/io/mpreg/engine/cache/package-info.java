/**
 * The cache of a node. The node and its sessions use this package and {@code spi} only. Start at
 * {@link io.mpreg.engine.cache.CacheEngine}.
 */
@NullMarked
package io.mpreg.engine.cache;

import org.jspecify.annotations.NullMarked;
