/**
 * The binary form of the client protocol, {@code mpreg.v1.bin}. Client and node use it;
 * applications do not. Start at {@link io.mpreg.wire.bin.MessageType}.
 */
@NullMarked
package io.mpreg.wire.bin;

import org.jspecify.annotations.NullMarked;
