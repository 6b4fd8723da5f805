package io.mpreg.wire.bin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** Numbers are read a word at a time if the message has room, and else by bytes. */
class NumberTest {

    @Test
    void everyLengthReadsBackWhateverFollows() {
        Random random = new Random(1);
        for (int bits = 0; bits < 63; bits++) {
            long top = 1L << bits;
            for (long value : new long[] {top - 1, top, top | random.nextLong(top)}) {
                for (int after = 0; after <= Long.BYTES; after++) {
                    byte[] rest = new byte[after];
                    random.nextBytes(rest);
                    BinaryReader in =
                            BinaryReader.unframed(
                                    new BinaryWriter().number(value).rest(rest).tail(1));

                    assertThat(in.number()).isEqualTo(value);
                    assertThat(in.rest()).isEqualTo(rest);
                }
            }
        }
    }
}
