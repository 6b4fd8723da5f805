package io.mpreg.engine.journal.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class ChannelFileTest {

    /* On Windows, a write always ends on another thread. */
    @Test
    void anInterruptedWriterWaitsForItsWriteAndKeepsTheInterrupt() throws IOException {
        CompletableFuture<Integer> write =
                new CompletableFuture<>() {
                    @Override
                    public Integer get() throws InterruptedException, ExecutionException {
                        if (!Thread.currentThread().isInterrupted()) {
                            complete(7);
                        }
                        return super.get();
                    }
                };
        Thread.currentThread().interrupt();
        try {
            assertThat(ChannelFile.result(write)).isEqualTo(7);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
