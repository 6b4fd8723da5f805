package io.mpreg.engine.cache.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.cache.CacheFixture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An invalidation does not return while another one is still dropping the same chain. */
@Tag("slow")
class ConcurrentInvalidationTest {
    private static final int LENGTH = 5000;

    @ParameterizedTest
    @ValueSource(strings = {"key", "tag", "pattern", "dependency", "remove", "clear", "region"})
    void theEndOfTheChainIsGoneWhenTheSecondCallReturns(String by) throws Exception {
        for (int round = 0; round < 5; round++) {
            CacheFixture fixture = new CacheFixture();
            CacheClient inputs = fixture.client("inputs");
            CacheClient chain = fixture.client("chain");
            inputs.put("root", 0, PutOptions.NONE.tags("t"));
            for (int i = 0; i <= LENGTH; i++) {
                chain.put(
                        "k" + i,
                        i,
                        PutOptions.NONE.dependsOn(i == 0 ? "inputs:root" : "chain:k" + (i - 1)));
            }
            FutureTask<Void> first = new FutureTask<>(() -> invalidate(inputs, by), null);
            new Thread(first).start();
            while (chain.get("k1").isPresent() && !first.isDone()) {
                Thread.onSpinWait();
            }
            invalidate(inputs, by);
            boolean readable = chain.get("k" + LENGTH).isPresent();
            first.get(30, TimeUnit.SECONDS);
            assertThat(readable).isFalse();
        }
    }

    private static void invalidate(CacheClient inputs, String by) {
        switch (by) {
            case "key" -> inputs.invalidate("root");
            case "tag" -> inputs.invalidateTag("t");
            case "pattern" -> inputs.invalidatePattern("#");
            case "dependency" -> inputs.invalidateDependency("inputs:root");
            case "remove" -> inputs.remove("root");
            case "clear" -> inputs.clear();
            default -> inputs.removeRegion();
        }
    }
}
