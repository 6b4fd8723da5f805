package io.mpreg.engine.rpc.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.durable.CallerForm;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.ResultForm;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A question about the requests of another node, which answers it with the caller's permissions.
 * Question and answer are JSON objects; an empty answer means that the node does not have the
 * request.
 *
 * @param id the id of the request or command
 * @param digest the digest of a durable request that is repeated; otherwise empty
 */
record RequestQuery(Kind kind, String id, Caller caller, String digest) {

    /** The questions; their names are part of the protocol. */
    enum Kind {
        CANCEL,
        PROGRESS,
        ACTIVE,
        RESULT,
        STORED,
        AWAIT
    }

    RequestQuery(Kind kind, String id, ClientContext by) {
        this(kind, id, by.caller(), "");
    }

    byte[] write() {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("kind", kind.name());
        object.put("id", id);
        object.put("caller", CallerForm.of(caller));
        object.put("digest", digest);
        return frame(object);
    }

    static RequestQuery read(byte[] frame) {
        Fields object = object(frame);
        return new RequestQuery(
                object.choice("kind", Kind.class)
                        .orElseThrow(
                                () ->
                                        MpregException.of(
                                                ErrorCode.PROTOCOL,
                                                "the other node does not know this question; upgrade it")),
                object.text("id"),
                CallerForm.caller(object.object("caller")),
                object.text("digest"));
    }

    static byte[] frame(Map<String, ?> object) {
        byte[] json = Json.write(object);
        return new BinaryWriter().begin(0).sized(json).end().toBytes();
    }

    static Fields object(byte[] frame) {
        BinaryReader in = BinaryReader.record(frame, 0, frame.length);
        return Fields.of(Json.message(in.sized(), ResultForm.VALUES));
    }
}
