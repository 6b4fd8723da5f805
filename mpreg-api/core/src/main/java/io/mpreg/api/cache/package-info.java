/**
 * Cache regions: reading, writing, loading and invalidating. Applications use this package. Start
 * at {@link io.mpreg.api.cache.CacheClient}.
 */
@NullMarked
package io.mpreg.api.cache;

import org.jspecify.annotations.NullMarked;
