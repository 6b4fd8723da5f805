/**
 * The codec that an application supplies, and the check of its payload types during deployment. The
 * CDI extension uses it. Start at {@link io.mpreg.api.cdi.payload.SuppliedCodec}.
 */
@NullMarked
package io.mpreg.api.cdi.payload;

import org.jspecify.annotations.NullMarked;
