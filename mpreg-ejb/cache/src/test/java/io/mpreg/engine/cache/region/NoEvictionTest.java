package io.mpreg.engine.cache.region;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.StructureType;
import io.mpreg.engine.cache.CacheFixture;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import java.time.Duration;
import java.util.Map;
import java.util.function.IntConsumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** A region with the policy NO_EVICTION refuses writes, and loses no entry. */
class NoEvictionTest {
    private static final long BUDGET = 4 << 20;
    private static final String LARGE = "x".repeat(6000);

    private final MemoryBudget memory = new MemoryBudget(BUDGET, Runnable::run);
    private final CacheFixture cache = new CacheFixture(CacheSettings.defaults(), memory);

    private CacheClient region(String name, String settings) {
        CacheClient region = cache.client(name);
        region.configure(RegionSpec.defaults().with("policy=NO_EVICTION " + settings));
        return region;
    }

    private static void assertFull(String remedy, ThrowingCallable write) {
        assertThatThrownBy(write)
                .isInstanceOfSatisfying(
                        MpregLimitException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.REGION_FULL))
                .hasMessageContaining(remedy);
    }

    /** Writes until the first refusal, and returns the number of accepted writes. */
    private static int fill(String remedy, IntConsumer write) {
        int[] accepted = {0};
        assertFull(
                remedy,
                () -> {
                    for (; accepted[0] < 100_000; accepted[0]++) {
                        write.accept(accepted[0]);
                    }
                });
        return accepted[0];
    }

    @Test
    void everyKindOfWriteIsRefusedAndCountedAtTheEntryLimit() {
        CacheClient region = region("r", "max-entries=100");
        assertThat(fill("max-entries", i -> region.put("k" + i, i))).isEqualTo(100);
        assertFull("max-entries", () -> region.atomic("n", AtomicOperation.INCREMENT, null, 1));
        assertFull(
                "max-entries",
                () -> region.structure("s", StructureType.SET, "add", Map.of("value", 1)));
        assertThat(region.getOrLoad("l", String.class, key -> "loaded", PutOptions.NONE))
                .isEqualTo("loaded");
        assertThat(region.stats().refusals()).isEqualTo(4);
        assertThat(region.stats().size()).isEqualTo(100);
        assertThat(region.stats().evictions()).isZero();

        region.put("k0", "replaced");
        region.remove("k1");
        region.put("new", 1);
    }

    @Test
    void aRefusedReplacementLeavesTheOldValueAndOneThatAddsNothingPasses() {
        CacheClient region = region("r", "max-bytes=20");
        region.put("a", "12345678");
        region.put("b", "12345678");
        assertFull("max-bytes", () -> region.put("a", "123456789"));
        assertFull("max-bytes", () -> region.put("a", 1, PutOptions.NONE.weight(11)));
        assertThat(region.get("a", String.class)).contains("12345678");
        region.put("a", "abcdefgh");
    }

    @Test
    void aRefusedChangeLeavesAStructureAsItWas() {
        CacheClient region = region("r", "max-bytes=1000");
        int added =
                fill(
                        "max-bytes",
                        i -> region.structure("s", StructureType.SET, "add", Map.of("value", i)));
        assertThat(region.structure("s", StructureType.SET, "size", Map.of()).size())
                .isEqualTo(added);
        assertThat(region.stats().bytes()).isBetween(990L, 1000L);
    }

    @Test
    void anExpiredEntryMakesRoom() {
        CacheClient region = region("r", "max-entries=1 ttl=1ms");
        region.put("a", 1);
        cache.time.advance(Duration.ofMillis(2));
        region.put("b", 1);
        assertThat(region.stats().refusals()).isZero();
    }

    @Test
    void allSuchRegionsLeaveHalfOfTheMemoryToOthersAndRemovalFreesTheirShare() {
        CacheClient first = region("first", "");
        CacheClient second = region("second", "");
        int stored =
                fill("mpreg.node.memory", i -> (i % 2 == 0 ? first : second).put("k" + i, LARGE));
        assertThat(stored).isGreaterThan(300);

        MemoryAccount queues = memory.account("queues");
        assertThat(queues.reserve(BUDGET / 2 - (64 << 10))).isTrue();
        assertThat(first.stats().size() + second.stats().size()).isEqualTo(stored);

        first.removeRegion();
        assertThat(fill("mpreg.node.memory", i -> second.put("more" + i, LARGE)))
                .isGreaterThan(stored / 2 - 5);
    }

    @Test
    void aShortageOfMemoryEvictsOnlyFromOtherRegions() {
        CacheClient kept = region("kept", "");
        for (int i = 0; i < 200; i++) {
            kept.put("k" + i, LARGE);
        }
        for (int i = 0; i < 2000; i++) {
            cache.client("other").put("k" + i, LARGE);
        }
        assertThat(memory.used()).isLessThan(BUDGET);
        assertThat(kept.stats().size()).isEqualTo(200);
    }

    @Test
    void aWriteIsRefusedWhileQueuesFillTheNode() {
        CacheClient region = region("r", "");
        region.put("old", LARGE);
        memory.account("queues").add(BUDGET);
        assertFull("mpreg.node.memory", () -> region.put("new", LARGE));
        region.put("old", "smaller");
    }

    @Test
    void theModeIsReplicatedUnlessChosenAndNeverInvalidation() {
        region("r", "");
        assertThat(cache.engine.spec("r").orElseThrow().mode())
                .isEqualTo(RegionSpec.Mode.REPLICATED);
        assertThatThrownBy(() -> region("other", "mode=INVALIDATION"))
                .hasMessageContaining("choose REPLICATED or LOCAL");
    }
}
