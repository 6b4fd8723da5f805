/**
 * The field values of the client protocol: payloads, durations and times. Client and node use it;
 * applications do not. Start at {@link io.mpreg.wire.Fields}.
 */
@NullMarked
package io.mpreg.wire;

import org.jspecify.annotations.NullMarked;
