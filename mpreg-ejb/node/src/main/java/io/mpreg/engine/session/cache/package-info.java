/**
 * The cache operations of the client protocol. Sessions dispatch to them. Start at {@link
 * io.mpreg.engine.session.cache.CacheOperations}.
 */
@NullMarked
package io.mpreg.engine.session.cache;

import org.jspecify.annotations.NullMarked;
