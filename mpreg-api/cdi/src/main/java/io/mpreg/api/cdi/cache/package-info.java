/**
 * Caching and invalidation by annotation. Used by the extension and its two interceptors, not by
 * applications. Start at {@link io.mpreg.api.cdi.cache.CacheCalls}.
 */
@NullMarked
package io.mpreg.api.cdi.cache;

import org.jspecify.annotations.NullMarked;
