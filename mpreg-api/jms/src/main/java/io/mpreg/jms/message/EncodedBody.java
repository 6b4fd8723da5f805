package io.mpreg.jms.message;

import io.mpreg.api.Payload;

/**
 * A body as it travels, which later changes of its message do not affect.
 *
 * @param itemTypes the {@linkplain ItemType letters} of a map or stream
 */
record EncodedBody(BodyKind kind, Payload payload, String itemTypes) {

    EncodedBody(BodyKind kind, Payload payload) {
        this(kind, payload, "");
    }
}
