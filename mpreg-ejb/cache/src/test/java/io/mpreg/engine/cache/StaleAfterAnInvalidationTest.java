package io.mpreg.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.cache.spi.CacheEvent;
import io.mpreg.engine.route.Routes;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.EnumSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A reader missed a key, registered a load and then found a new entry. It passed that entry to all
 * callers that had joined, even those that came after its invalidation.
 */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
class StaleAfterAnInvalidationTest {

    private final CacheFixture cache =
            new CacheFixture(CacheTestSettings.events(EnumSet.of(CacheEvent.MISS)));
    private final CacheClient region = cache.client("r");

    /** Reads a key that is written right after the miss, and runs an action when it is found. */
    private String read(PutOptions how, Runnable asItIsFound) {
        region.put("another", 1);
        Runnable[] once = {() -> region.put("k", "old", how.timeToLive(Duration.ofHours(1)))};
        Routes.register(
                cache.router,
                "writer",
                TopicPattern.of("mpreg.cache.events.r.miss"),
                miss -> {
                    Runnable write = once[0];
                    once[0] = () -> {};
                    write.run();
                });
        AtomicReference<Runnable> then = new AtomicReference<>(asItIsFound);
        Thread reader = Thread.currentThread();
        cache.onTime =
                () -> {
                    // The entry has a deadline, so finding it reads the clock.
                    if (Thread.currentThread() == reader
                            && called("load")
                            && called("peek")
                            && then.get() != null) {
                        then.getAndSet(null).run();
                    }
                };
        return region.getOrLoad("k", String.class, key -> "loaded", PutOptions.NONE);
    }

    private static boolean called(String method) {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(f -> f.getMethodName().equals(method)));
    }

    private void nobodyReadsWhatWentBefore(PutOptions how, Consumer<CacheClient> invalidation) {
        CompletableFuture<String> late = new CompletableFuture<>();
        String first =
                read(
                        how,
                        () -> {
                            invalidation.accept(region);
                            Thread other =
                                    new Thread(
                                            () ->
                                                    late.complete(
                                                            region.getOrLoad(
                                                                    "k",
                                                                    String.class,
                                                                    key -> "fresh",
                                                                    PutOptions.NONE)));
                            other.start();
                            while (!late.isDone()
                                    && other.getState() != Thread.State.TIMED_WAITING) {
                                Thread.onSpinWait();
                            }
                        });
        assertThat(first).isEqualTo("old");
        assertThat(late.join()).isEqualTo("fresh");
    }

    @Test
    void whatAPatternInvalidatedIsNotRead() {
        nobodyReadsWhatWentBefore(PutOptions.NONE, cache -> cache.invalidatePattern("*"));
    }

    @Test
    void whatATagInvalidatedIsNotRead() {
        nobodyReadsWhatWentBefore(PutOptions.NONE.tags("t"), cache -> cache.invalidateTag("t"));
    }

    @Test
    void whatAnInputInvalidatedIsNotRead() {
        nobodyReadsWhatWentBefore(
                PutOptions.NONE.dependsOn("input"), cache -> cache.invalidate("input"));
    }
}
