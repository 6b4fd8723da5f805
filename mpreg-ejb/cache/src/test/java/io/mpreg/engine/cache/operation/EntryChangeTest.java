package io.mpreg.engine.cache.operation;

import static io.mpreg.api.cache.EntryChange.keep;
import static io.mpreg.api.cache.EntryChange.put;
import static io.mpreg.api.cache.EntryChange.remove;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.ChangeResult;
import io.mpreg.api.cache.EntryChange;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.StructureType;
import io.mpreg.engine.cache.CacheFixture;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Conditional changes, new lifetimes and their events on one node. */
class EntryChangeTest {
    private static final Payload IMAGE = new Payload("image/png", new byte[] {-1, 0});
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final CacheFixture node = new CacheFixture();
    private final CacheClient cache = node.client("r");

    private Optional<Duration> timeLeft(String key) {
        return cache.entry(key).orElseThrow().metadata().timeLeft();
    }

    private static List<String> texts(List<UnifiedMessage> messages) {
        return messages.stream()
                .map(
                        message ->
                                message.payload()
                                        .text()
                                        .replace("\"", "")
                                        .replaceAll("[{}]|event:|region:r,|key:", ""))
                .toList();
    }

    @Test
    void aChangeIsAppliedOnlyIfItsConditionHolds() {
        assertThat(cache.apply("k", put(1).ifPresent()))
                .isEqualTo(new ChangeResult(false, Optional.empty()));
        assertThat(cache.apply("k", put(1).ifEqual(null)).applied()).isFalse();
        assertThat(cache.apply("k", put(IMAGE).ifAbsent()))
                .isEqualTo(new ChangeResult(true, Optional.empty()));
        for (EntryChange refused :
                List.of(
                        put(2).ifAbsent(),
                        remove().ifEqual(new Payload("image/gif", IMAGE.bytes())),
                        remove().ifEqual(new Payload("image/png", new byte[] {-1})))) {
            ChangeResult result = cache.apply("k", refused);
            assertThat(result.applied()).isFalse();
            assertThat(result.found().map(Value::payload)).contains(IMAGE);
        }
        assertThat(cache.apply("k", remove().ifEqual(IMAGE)).applied()).isTrue();
        assertThat(cache.contains("k")).isFalse();
    }

    @Test
    void aRemovalTakesTheDependentsAndAWriteKeepsTheTags() {
        cache.put("k", 1, PutOptions.NONE.tags("t"));
        cache.put("sum", 1, PutOptions.NONE.dependsOn("k"));
        cache.apply("k", put(2).updatedLifetime(MINUTE));
        assertThat(cache.entry("k").orElseThrow().metadata().tags()).containsExactly("t");
        assertThat(cache.contains("sum")).isTrue();
        cache.apply("k", remove());
        assertThat(cache.contains("sum")).isFalse();
    }

    @Test
    void aNewEntryAndAnExistingOneGetTheirOwnLifetimes() {
        cache.configure(RegionSpec.defaults().timeToLive(Duration.ofHours(1)));
        cache.apply("usual", put(1).updatedLifetime(MINUTE));
        assertThat(timeLeft("usual")).contains(Duration.ofHours(1));
        cache.apply("k", put(1).createdLifetime(MINUTE));
        node.time.advance(Duration.ofSeconds(20));
        cache.apply("k", put(2).createdLifetime(MINUTE));
        assertThat(timeLeft("k")).contains(Duration.ofSeconds(40));
        cache.apply("k", keep().updatedLifetime(MINUTE));
        assertThat(timeLeft("k")).contains(MINUTE);
        cache.apply("k", put(3).renewed());
        assertThat(timeLeft("k")).contains(Duration.ofHours(1));
        cache.apply("k", put(3).updatedLifetime(Duration.ZERO));
        assertThat(timeLeft("k")).isEmpty();
    }

    @Test
    void anOptionWithoutAnEffectIsRefusedByName() {
        assertThatThrownBy(() -> cache.apply("k", keep().createdLifetime(MINUTE)))
                .hasMessageContaining("createdLifetime");
        assertThatThrownBy(() -> cache.apply("k", remove().updatedLifetime(MINUTE)))
                .hasMessageContaining("updatedLifetime");
        assertThatThrownBy(() -> cache.apply("k", put(1).updatedLifetime(MINUTE.negated())))
                .hasMessageContaining("negative");
        assertThatThrownBy(() -> cache.touch("k", MINUTE.negated()))
                .hasMessageContaining("negative");
    }

    @ParameterizedTest
    @EnumSource(names = {"W_TINY_LFU", "LRU", "NO_EVICTION"})
    void aTouchedEntryLivesAtLeastThatLongAndHardlyLonger(RegionSpec.Policy policy) {
        cache.configure(RegionSpec.defaults().policy(policy));
        assertThat(cache.touch("k", MINUTE)).isFalse();
        long version =
                cache.put("k", 1, PutOptions.NONE.timeToLive(Duration.ofSeconds(1))).version();
        for (int i = 0; i < 10; i++) {
            assertThat(cache.touch("k", Duration.ofSeconds(64))).isTrue();
            assertThat(timeLeft("k").orElseThrow())
                    .isBetween(Duration.ofSeconds(64), Duration.ofSeconds(65));
            node.time.advance(Duration.ofMillis(400));
        }
        assertThat(cache.entry("k").orElseThrow().metadata().version()).isEqualTo(version);
        cache.touch("k", Duration.ZERO);
        node.time.advance(MINUTE.multipliedBy(2));
        assertThat(cache.touch("k", Duration.ofSeconds(1))).isTrue();
        node.time.advance(Duration.ofSeconds(2));
        assertThat(cache.stats().size()).isZero();
        assertThat(cache.stats().bytes()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"W_TINY_LFU", "LRU"})
    void eachChangeIsOneEventOfItsKind(RegionSpec.Policy policy) {
        cache.configure(RegionSpec.defaults().policy(policy).maxBytes(10));
        List<UnifiedMessage> events = node.listen("mpreg.cache.changes.r");
        cache.put("k", 1);
        cache.apply("k", put(2));
        cache.apply("k", put(9).ifAbsent());
        cache.touch("k", MINUTE);
        cache.apply("k", keep().updatedLifetime(Duration.ZERO));
        cache.remove("k");
        cache.remove("k");
        cache.structure("k", StructureType.LIST, "append", Map.of("value", 3));
        cache.structure("k", StructureType.LIST, "append", Map.of("value", 4));
        cache.clear();
        cache.put("k", 5, PutOptions.NONE.weight(11));
        cache.put("k", 6, PutOptions.NONE.timeToLive(Duration.ofSeconds(1)));
        node.time.advance(Duration.ofSeconds(3));
        assertThat(texts(events))
                .containsExactly(
                        "created,k,value:1",
                        "updated,k,oldValue:1,value:2",
                        "removed,k,oldValue:2",
                        "created,k,value:[3]",
                        "updated,k,oldValue:[3],value:[3,4]",
                        "invalidated,k,oldValue:[3,4]",
                        "created,k,value:5",
                        "evicted,k,oldValue:5",
                        "created,k,value:6",
                        "expired,k,oldValue:6");
    }

    @Test
    void aBroadPatternDoesNotGetTheValues() {
        List<UnifiedMessage> all = node.listen("mpreg.cache.#");
        cache.put("k", 1);
        assertThat(all)
                .isNotEmpty()
                .noneMatch(message -> message.topic().value().contains("changes"));
    }

    @Test
    void theEventsOfRacingWritersAndExpiriesFormOneChain() {
        List<UnifiedMessage> events = node.listen("mpreg.cache.changes.r");
        AtomicInteger values = new AtomicInteger();
        PutOptions brief = PutOptions.NONE.timeToLive(Duration.ofNanos(1));
        Runnable writer =
                () -> {
                    for (int i = 0; i < 5000; i++) {
                        cache.put(
                                "k",
                                values.incrementAndGet(),
                                i % 2 == 0 ? brief : PutOptions.NONE);
                        cache.get("k");
                        if (i % 7 == 0) {
                            cache.remove("k");
                        }
                    }
                };
        List<CompletableFuture<Void>> writers =
                Stream.generate(
                                () ->
                                        CompletableFuture.runAsync(
                                                writer, task -> new Thread(task).start()))
                        .limit(3)
                        .toList();
        while (!writers.stream().allMatch(CompletableFuture::isDone)) {
            node.time.advance(Duration.ofNanos(1));
            cache.get("k");
        }
        writers.forEach(CompletableFuture::join);
        Object latest = null;
        int written = 0;
        for (UnifiedMessage event : events) {
            Map<?, ?> fields = (Map<?, ?>) Json.parse(event.payload().bytes());
            assertThat(fields.get("oldValue")).isEqualTo(latest);
            latest = fields.get("value");
            written += latest == null ? 0 : 1;
        }
        assertThat(written).isEqualTo(values.get());
    }
}
