/**
 * Caching and invalidation by annotation. Used by the extension and its two interceptors, not by
 * applications. Start at {@link io.mpreg.api.cdi.cache.CacheCalls}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.cache;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
