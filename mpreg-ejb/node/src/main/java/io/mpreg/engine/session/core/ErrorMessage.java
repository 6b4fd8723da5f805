package io.mpreg.engine.session.core;

import io.mpreg.api.MpregException;
import io.mpreg.engine.transport.Outgoing;
import io.mpreg.wire.json.JsonWriter;
import org.jspecify.annotations.Nullable;

/**
 * An error about input that never became an open request.
 *
 * @param id the request id, if one could be read
 * @param op the operation; empty if unknown
 */
record ErrorMessage(MpregException failure, @Nullable String id, String op) implements Outgoing {

    private static final int SIZE = 300;

    @Override
    public int size() {
        return SIZE;
    }

    @Override
    public void write(JsonWriter out) {
        PendingReply.writeError(out, id, failure, op);
    }
}
