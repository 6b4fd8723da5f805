/**
 * Conversion between values and payloads. Clients use it, and applications can supply their own
 * encoding. Start at {@link io.mpreg.api.codec.ValueCodec}.
 */
@NullMarked
package io.mpreg.api.codec;

import org.jspecify.annotations.NullMarked;
