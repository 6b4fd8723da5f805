package io.mpreg.wire.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Every byte at every position of the scans that read eight bytes at a time. */
class PlainTextTest {

    @Test
    void findsExactlyTheSpecialBytes() {
        for (int value = 0; value < 256; value++) {
            boolean special = value < ' ' || value == '"' || value == '\\' || value > 127;
            for (int at = 0; at < 19; at++) {
                byte[] text = new byte[19];
                Arrays.fill(text, (byte) ' ');
                text[at] = (byte) value;

                assertThat(PlainText.skip(text, 0, text.length))
                        .isEqualTo(special ? Math.min(at, 16) : 16);
                if (value < 128) {
                    assertThat(PlainText.isAll(text)).isEqualTo(!special && value != '?');
                }
            }
        }
    }
}
