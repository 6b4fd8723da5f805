package io.mpreg.engine.federation.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import org.junit.jupiter.api.Test;

class InterestSummaryTest {
    @Test
    void aClusterWhoseSummaryEndsEarlierIgnoresTheOptionsOfCopies() {
        byte[] present = BinaryWriter.record(InterestSummary.NONE::write);
        byte[] released =
                BinaryWriter.record(out -> out.number(0).number(0).number(0).number(0).number(0));

        assertThat(InterestSummary.read(BinaryReader.record(present)).heedsCopies()).isTrue();
        assertThat(InterestSummary.read(BinaryReader.record(released)).heedsCopies()).isFalse();
    }
}
