package io.mpreg.engine.cache.member;

import io.mpreg.engine.cache.cluster.protocol.WriteRecordCodec;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.time.VectorClock;

/**
 * A request for a node's entry of a key.
 *
 * @param after the broadcasts of each node that the asked one must apply first
 */
record EntryRequest(KeyRef id, VectorClock after) {
    static final BodyCodec<EntryRequest> CODEC =
            BodyCodec.binary(
                    (request, out) ->
                            WriteRecordCodec.write(
                                    WriteRecordCodec.write(out, request.id), request.after),
                    in ->
                            new EntryRequest(
                                    WriteRecordCodec.keyRef(in), WriteRecordCodec.clock(in)));
}
