/**
 * The provider of JCache 1.1, in which a cache is a region. Applications and frameworks find it
 * through {@link javax.cache.Caching}. Start at {@link io.mpreg.jcache.MpregCachingProvider}.
 */
@NullMarked
package io.mpreg.jcache;

import org.jspecify.annotations.NullMarked;
