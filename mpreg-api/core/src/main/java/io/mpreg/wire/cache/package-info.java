/**
 * The operations of the cache, with the forms of their requests and replies. Client and node share
 * them. Start at {@link io.mpreg.wire.cache.RegionForms}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.cache;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
