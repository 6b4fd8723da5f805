package io.mpreg.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.StructureType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each change of a data structure read and wrote the whole of it: 10 000 additions to a sorted set
 * took a quarter of a minute, and ten times as many a hundred times as long.
 */
class LargeStructuresTest {

    private static final int MANY = 30_000;

    private final CacheClient region = new CacheFixture().client("r");

    @ParameterizedTest
    @CsvSource({
        "SORTED_SET, add, remove", "SET, add, remove", "MAP, put, remove",
        "LIST, append, pop", "QUEUE, enqueue, dequeue", "STACK, push, pop"
    })
    @Timeout(value = 20, unit = TimeUnit.SECONDS)
    @Tag("slow")
    void aChangeCostsWhatItChanges(StructureType type, String adds, String takes) {
        for (int i = 0; i < MANY; i++) {
            long size = region.structure("k", type, adds, arguments(type, i)).size();
            assertThat(size).isEqualTo(i + 1);
        }
        assertThat(region.get("k").orElseThrow().payload().size()).isGreaterThan(5 * MANY);
        for (int i = 0; i < MANY; i++) {
            region.structure("k", type, takes, arguments(type, i));
        }
        assertThat(region.get("k").orElseThrow().payload().text()).isIn("[]", "{}");
        assertThat(region.stats().bytes()).isEqualTo(2);
    }

    private static Map<String, ?> arguments(StructureType type, int i) {
        return switch (type) {
            case SORTED_SET -> Map.of("member", "m" + i, "score", i * 7919 % MANY);
            case MAP -> Map.of("field", "f" + i, "value", i);
            case LIST, STACK, QUEUE ->
                    Map.of("value", i % 2 == 0 ? "a" + i : (Object) i, "index", -1);
            default -> Map.of("value", "v" + i);
        };
    }

    @Test
    void whatIsRefusedChangesNothing() {
        region.configure(RegionSpec.defaults().maxBytes(1000));
        int added = 0;
        MpregException refusal = null;
        while (refusal == null) {
            try {
                region.structure("k", StructureType.SET, "add", Map.of("value", "text" + added));
                added++;
            } catch (MpregException e) {
                refusal = e;
            }
        }
        assertThat(refusal.code()).isEqualTo(ErrorCode.LIMIT_REACHED);
        assertThat(added).isBetween(80, 120);
        assertThat(region.structure("k", StructureType.SET, "size", Map.of()).size())
                .isEqualTo(added);
        assertThat(region.get("k", List.class).orElseThrow()).hasSize(added);
        assertThat(region.structure("k", StructureType.SET, "clear", Map.of()).size()).isZero();
        region.structure("k", StructureType.SET, "add", Map.of("value", 1));
    }

    @Test
    void readersSeeEachChange() {
        region.structure("k", StructureType.SET, "add", Map.of("value", 1));
        region.structure("k", StructureType.SET, "add", Map.of("value", 1.0));
        region.structure("k", StructureType.SET, "add", Map.of("value", "1"));
        assertThat(region.get("k").orElseThrow().payload().text()).isEqualTo("[1,\"1\"]");
        assertThat(region.structure("k", StructureType.LIST, "append", Map.of("value", 1)).size())
                .isEqualTo(3);
        assertThat(region.get("k").orElseThrow().payload().text()).isEqualTo("[1,\"1\",1]");
        assertThatThrownBy(
                        () -> region.structure("k", StructureType.MAP, "get", Map.of("field", "f")))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.CONFLICT));
    }
}
