package io.mpreg.wire.bin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PageCodecTest {

    private static final StreamMessage PLAIN =
            new StreamMessage(
                    0,
                    new Ulid(1, 2),
                    Optional.empty(),
                    Payload.json(new byte[] {'1'}),
                    Headers.NONE,
                    0,
                    Instant.EPOCH);
    private static final StreamMessage LONGEST =
            new StreamMessage(
                    Long.MAX_VALUE - 1,
                    new Ulid(-1, -1),
                    Optional.of("€".repeat(50)),
                    new Payload("x/€", new byte[300]),
                    new Headers(Map.of("€", "€".repeat(200))),
                    -1,
                    Instant.ofEpochMilli(Long.MAX_VALUE));
    private static final StreamPage PAGE =
            new StreamPage(List.of(PLAIN, LONGEST), Long.MAX_VALUE, true);

    private static byte[] written(StreamPage page) {
        BinaryWriter out = new BinaryWriter();
        PageCodec.page(out, "r1", page);
        return out.toBytes();
    }

    private static StreamPage read(byte[] frame) {
        BinaryReader in = new BinaryReader(frame, new StringCache());
        assertThat(in.next()).isEqualTo(MessageType.PAGE);
        assertThat(in.text()).isEqualTo("r1");
        return PageCodec.page(in);
    }

    @Test
    void aPageIsReadAsItWasWritten() {
        assertThat(read(written(PAGE))).isEqualTo(PAGE);
    }

    @Test
    void aPageIsNeverLongerThanItsSize() {
        assertThat(written(PAGE).length - 1L).isLessThanOrEqualTo(PageCodec.size("r1", PAGE));
    }

    @Test
    void aPageThatAnnouncesMoreMessagesThanItHasIsMalformed() {
        byte[] frame = written(new StreamPage(List.of(), 0, false));
        frame[frame.length - 1] = 1;
        assertThatThrownBy(() -> read(frame)).isInstanceOf(BinaryException.class);
    }
}
