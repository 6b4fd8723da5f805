package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.queue.cluster.OwnerRequests;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Pages between nodes of this release and of 0.3.0. */
class PageAnswerTest {
    /** The request as 0.3.0 declares it. */
    record Released(StreamPosition from, int limit, Optional<String> pattern) {}

    private static final StreamPage PAGE =
            new StreamPage(
                    List.of(
                            new StreamMessage(
                                    7,
                                    new Ulid(1, 2),
                                    Optional.of("a.b"),
                                    new Payload("image/png", new byte[900]),
                                    Headers.of("k", "\u00e4"),
                                    -3,
                                    Instant.ofEpochMilli(5))),
                    8,
                    true);

    @Test
    void eachReleaseReadsTheRequestOfTheOther() {
        BodyCodec<Released> old = BodyCodec.of(Released.class);
        BodyCodec<OwnerOperation.Reading> now = BodyCodec.of(OwnerOperation.Reading.class);
        Released request = new Released(StreamPosition.offset(7), 5, Optional.empty());

        assertThat(
                        old.read(
                                now.write(
                                        new OwnerOperation.Reading(
                                                request.from, 5, Optional.empty()))))
                .isEqualTo(request);
        assertThat(now.read(old.write(request)).binary()).isEmpty();
    }

    @Test
    void theAnswerIsBinaryOnlyOnRequest() {
        var old =
                OwnerRequests.question(
                        FrameType.STREAM_READ, Nothing.FORM, Form.exact(StreamPage.class).build());
        BodyCodec<Optional<PageAnswer>> now = PageAnswer.to(old).answer();
        byte[] json = now.write(Optional.of(new PageAnswer(PAGE, false)));
        byte[] binary = now.write(Optional.of(new PageAnswer(PAGE, true)));

        assertThat(json).isEqualTo(old.answer().write(Optional.of(PAGE)));
        assertThat(binary).hasSizeLessThan(1_000);
        assertThat(List.of(json, binary))
                .allSatisfy(
                        body -> assertThat(now.read(body).map(PageAnswer::page)).contains(PAGE));
        assertThat(now.read(now.write(Optional.empty()))).isEmpty();
    }
}
