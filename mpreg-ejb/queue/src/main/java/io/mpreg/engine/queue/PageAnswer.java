package io.mpreg.engine.queue;

import io.mpreg.api.stream.StreamPage;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.PageCodec;
import java.util.Optional;

/**
 * A page of a stream on its way from the owner to another node.
 *
 * @param binary whether that node has asked for the binary form; one of 0.3.0 reads and writes only
 *     JSON
 */
record PageAnswer(StreamPage page, boolean binary) {

    /** The first byte of the binary form. JSON begins with its length, which is never 0. */
    private static final int BINARY = 0;

    /** Returns a question whose answers take either form. */
    static <Q> MemberQuestion<Q, Optional<PageAnswer>> to(
            MemberQuestion<Q, Optional<StreamPage>> json) {
        return new MemberQuestion<>(
                json.type(),
                json.request(),
                new BodyCodec<>(
                        answer -> write(answer, json.answer()), body -> read(body, json.answer())),
                json.lane(),
                json.timeout());
    }

    private static byte[] write(Optional<PageAnswer> answer, BodyCodec<Optional<StreamPage>> json) {
        return answer.filter(PageAnswer::binary)
                .map(one -> BinaryWriter.record(out -> PageCodec.body(out.octet(BINARY), one.page)))
                .orElseGet(() -> json.write(answer.map(PageAnswer::page)));
    }

    private static Optional<PageAnswer> read(byte[] body, BodyCodec<Optional<StreamPage>> json) {
        BinaryReader in = BinaryReader.record(body);
        return in.octet() == BINARY
                ? Optional.of(new PageAnswer(PageCodec.page(in), true))
                : json.read(body).map(page -> new PageAnswer(page, false));
    }
}
