package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Correlation;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.MpregInvalidate;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.queue.MpregConsumer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.se.SeContainer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Annotated methods keep the correlation id when their work moves to another thread. */
class BeanCorrelationTest {

    @ApplicationScoped
    public static class Worker {
        private final CompletableFuture<String> seen = new CompletableFuture<>();

        @MpregConsumer(queue = "work", concurrency = 2)
        public void work(int number) {
            seen.complete(Correlation.current().orElse("none"));
        }

        @MpregInvalidate(region = "prices", key = "all")
        public CompletionStage<String> change(CompletionStage<String> pending) {
            return pending;
        }

        String seen() throws Exception {
            return seen.get(20, TimeUnit.SECONDS);
        }
    }

    @Test
    void aConcurrentConsumerRunsUnderTheIdOfItsDelivery() throws Exception {
        try (MemoryNode node = MemoryNode.published("n");
                SeContainer container = Container.of(Worker.class)) {
            node.awaitRegistration();
            Correlation.run("order-1", () -> node.queues.deliver("work", Payload.json("1")));
            assertThat(container.select(Worker.class).get().seen()).isEqualTo("order-1");
        }
    }

    @Test
    void anInvalidationAfterAStageHasTheIdOfItsCaller() {
        try (MemoryNode node = MemoryNode.published("n");
                SeContainer container = Container.of(Worker.class)) {
            CompletableFuture<String> pending = new CompletableFuture<>();
            Correlation.run("order-2", () -> container.select(Worker.class).get().change(pending));
            Correlation.run("unrelated", () -> pending.complete("done"));
            assertThat(node.caches.get("prices").invalidatedUnder).containsExactly("order-2");
        }
    }
}
