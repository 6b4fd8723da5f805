/**
 * The cache operations: read, write, load and invalidate, with their events. The engine gives each
 * caller a client from this package. Start at {@link io.mpreg.engine.cache.operation.RegionClient}.
 */
@NullMarked
package io.mpreg.engine.cache.operation;

import org.jspecify.annotations.NullMarked;
