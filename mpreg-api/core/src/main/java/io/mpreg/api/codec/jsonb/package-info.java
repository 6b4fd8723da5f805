/**
 * The JSON-B codec. {@link io.mpreg.api.codec.Codecs} loads it; a client outside a server creates
 * it to pass its own settings. Start at {@link io.mpreg.api.codec.jsonb.JsonbCodec}.
 */
@NullMarked
package io.mpreg.api.codec.jsonb;

import org.jspecify.annotations.NullMarked;
