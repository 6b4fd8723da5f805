package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.queue.cluster.OwnerRequests;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Pages between nodes. */
class PageAnswerTest {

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
    void aPageIsBinaryAndItsAbsenceIsJson() {
        var old =
                OwnerRequests.question(
                        FrameType.STREAM_READ, Nothing.FORM, Form.exact(StreamPage.class).build());
        BodyCodec<Optional<StreamPage>> now = PageAnswer.to(old).answer();
        byte[] binary = now.write(Optional.of(PAGE));

        assertThat(binary).hasSizeLessThan(1_000);
        assertThat(now.read(binary)).contains(PAGE);
        assertThat(now.write(Optional.empty())).isEqualTo(old.answer().write(Optional.empty()));
        assertThat(now.read(now.write(Optional.empty()))).isEmpty();
    }
}
