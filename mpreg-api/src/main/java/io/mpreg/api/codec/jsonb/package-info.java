/**
 * The JSON-B codec. {@link io.mpreg.api.codec.Codecs} loads it; applications do not use it
 * directly. Start at {@link io.mpreg.api.codec.jsonb.JsonbCodec}.
 */
@NullMarked
package io.mpreg.api.codec.jsonb;

import org.jspecify.annotations.NullMarked;
