/**
 * The codec that an application supplies, and the check of its payload types during deployment. The
 * CDI extension uses it. Start at {@link io.mpreg.api.cdi.payload.SuppliedCodec}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.payload;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
