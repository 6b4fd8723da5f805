/**
 * The carriers of an application: they capture values at its sends, and restore them around its
 * receivers. The injected client and the annotated methods use it. Start at {@link
 * io.mpreg.api.cdi.carrier.Carriers}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.carrier;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
