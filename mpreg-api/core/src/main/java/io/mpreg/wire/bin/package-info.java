/**
 * The binary form of the client protocol, {@code mpreg.v1.bin}. Client and node use it;
 * applications do not. Start at {@link io.mpreg.wire.bin.MessageType}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.bin;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
