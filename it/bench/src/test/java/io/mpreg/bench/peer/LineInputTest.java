package io.mpreg.bench.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** The reader of the bare clients. */
class LineInputTest {

    @Test
    void aMessageMayBeSplitAtAnyByte() throws IOException {
        byte[] bytes = "MSG 12\r\nhello, world\r\nPING\n".getBytes(StandardCharsets.US_ASCII);
        for (int buffer = 1; buffer <= bytes.length; buffer++) {
            LineInput in = new LineInput(new ByteArrayInputStream(bytes), buffer);
            in.skipPast(' ');
            in.skip(in.number() + 4);
            assertThat(in.peek()).isEqualTo((byte) 'P');
            assertThat(in.line()).isEqualTo("PING");
        }
    }
}
