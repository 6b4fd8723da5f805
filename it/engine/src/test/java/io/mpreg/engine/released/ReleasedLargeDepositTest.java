package io.mpreg.engine.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.transaction.BranchState;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The deposit of {@link DepositRecorder#large} is read whole. Never regenerate an archive. */
@ParameterizedClass
@ValueSource(strings = {"0.4.0/large-deposit", "0.5.0/large-deposit"})
@Tag("slow")
class ReleasedLargeDepositTest extends OpenedArchive {

    ReleasedLargeDepositTest(String name) {
        super(name);
    }

    @Test
    void anotherNodeCommitsTheBranchOfALostNodeFromItsParts() throws IOException {
        openWithoutC();
        assertThat(DataRecorder.hasStored(data.resolve("a/registry"), "\"parts\":3")).isTrue();

        assertThat(nodes.call(() -> ann.transactions().branches().commit(DepositRecorder.OPEN)))
                .isEqualTo(BranchState.COMMITTED);

        expect("output", DepositRecorder.LARGE.toArray(String[]::new));
    }
}
