package io.mpreg.engine.queue;

import io.mpreg.api.stream.StreamPage;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.PageCodec;
import java.util.Optional;

/** The format of a page of a stream on its way from the owner to another node. */
final class PageAnswer {

    /** The first byte of the binary form. JSON begins with its length, which is never 0. */
    private static final int BINARY = 0;

    private PageAnswer() {}

    /** Returns a question whose pages are binary. Only the answer without a page is JSON. */
    static <Q> MemberQuestion<Q, Optional<StreamPage>> to(
            MemberQuestion<Q, Optional<StreamPage>> json) {
        return new MemberQuestion<>(
                json.type(),
                json.request(),
                new BodyCodec<>(
                        answer -> write(answer, json.answer()), body -> read(body, json.answer())),
                json.lane(),
                json.timeout());
    }

    private static byte[] write(Optional<StreamPage> answer, BodyCodec<Optional<StreamPage>> json) {
        return answer.map(one -> BinaryWriter.record(out -> PageCodec.body(out.octet(BINARY), one)))
                .orElseGet(() -> json.write(answer));
    }

    private static Optional<StreamPage> read(byte[] body, BodyCodec<Optional<StreamPage>> json) {
        BinaryReader in = BinaryReader.record(body);
        return in.octet() == BINARY ? Optional.of(PageCodec.page(in)) : json.read(body);
    }
}
