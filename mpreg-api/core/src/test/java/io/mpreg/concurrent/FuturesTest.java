package io.mpreg.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class FuturesTest {

    @Test
    void allOfThemAreAwaitedEvenAfterOneHasFailed() {
        CompletableFuture<String> late = new CompletableFuture<>();
        RuntimeException failure = new IllegalStateException();
        List<CompletableFuture<String>> both =
                List.of(CompletableFuture.failedFuture(failure), late);

        List<CompletableFuture<Void>> waits =
                List.of(Futures.allOf(both), Futures.forAll(both, one -> one));

        assertThat(waits).noneMatch(CompletableFuture::isDone);
        late.complete("done");
        waits.forEach(all -> assertThatThrownBy(() -> Futures.join(all)).isSameAs(failure));
    }

    @Test
    void anInterruptDoesNotEndTheWaitAndIsKept() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> Futures.getUninterruptibly(new CompletableFuture<>(), 1))
                    .isInstanceOf(TimeoutException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
