package io.mpreg.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Correlation;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.WarmOptions;
import io.mpreg.engine.node.ThreadedNode;
import io.mpreg.engine.route.UnifiedMessage;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cache operations of an action started a separate timeline. */
class CacheCorrelationTest {

    private final CacheFixture cache = new CacheFixture();

    @Test
    void eventsCarryTheCorrelationOfTheirCause() {
        List<UnifiedMessage> told = cache.listen("mpreg.cache.#");
        CacheClient region = cache.client("r");
        region.put("before", 1);
        told.clear();
        Correlation.run(
                "action",
                () -> {
                    region.put("k", 1);
                    region.put("derived", 1, PutOptions.NONE.dependsOn("k"));
                    region.invalidate("k");
                    region.getOrLoad("l", Integer.class, key -> 1, PutOptions.NONE);
                    region.clear();
                });
        assertThat(told).hasSizeGreaterThan(5);
        assertThat(told).allMatch(message -> message.correlationId().equals("action"));
    }

    @Test
    void loadersRunInsideTheCorrelationOfTheCaller(@TempDir Path data) {
        ConcurrentLinkedQueue<Optional<String>> seen = new ConcurrentLinkedQueue<>();
        try (ThreadedNode node = new ThreadedNode(data)) {
            CacheClient region = node.client().cache("r");
            CompletableFuture<?>[] warm = new CompletableFuture<?>[1];
            Correlation.run(
                    "action",
                    () ->
                            warm[0] =
                                    region.warm(
                                                    List.of("a", "b", "c"),
                                                    Integer.class,
                                                    key -> {
                                                        seen.add(Correlation.current());
                                                        return 1;
                                                    },
                                                    WarmOptions.DEFAULT)
                                            .toCompletableFuture());
            warm[0].join();
        }
        assertThat(seen).hasSize(3).allMatch(Optional.of("action")::equals);
    }
}
