/**
 * The field values of the client protocol: payloads, durations and times. Client and node use it;
 * applications do not. Start at {@link io.mpreg.wire.Fields}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
