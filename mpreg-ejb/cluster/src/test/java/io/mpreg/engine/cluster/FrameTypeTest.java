package io.mpreg.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.spi.FrameType;
import org.junit.jupiter.api.Test;

class FrameTypeTest {
    @Test
    void eachTypeHasANumberOfItsOwnThatFitsInAByte() {
        assertThat(FrameType.values())
                .extracting(FrameType::code)
                .doesNotHaveDuplicates()
                .allSatisfy(code -> assertThat(code).isBetween(1, 255));
    }
}
