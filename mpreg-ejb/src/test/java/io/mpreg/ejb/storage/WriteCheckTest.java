package io.mpreg.ejb.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class WriteCheckTest {
    private final List<Boolean> meanwhile = new ArrayList<>();
    private final WriteCheck check = new WriteCheck(Path.of("data"), new SecondWriteFails());

    private final class SecondWriteFails extends StorageProbe {
        private int writes;

        @Override
        public CompletionStage<Boolean> write(Path folder) {
            assertThat(meanwhile).as("the writes that have ended").hasSize(writes++);
            meanwhile.add(check.succeeds());
            return writes == 2
                    ? CompletableFuture.failedFuture(new IOException("read-only"))
                    : CompletableFuture.completedFuture(true);
        }
    }

    @Test
    void aCheckThatArrivesDuringAWriteGetsTheLastResult() {
        assertThat(List.of(check.succeeds(), check.succeeds(), check.succeeds()))
                .containsExactly(true, false, true);
        assertThat(meanwhile).containsExactly(true, true, false);
    }
}
