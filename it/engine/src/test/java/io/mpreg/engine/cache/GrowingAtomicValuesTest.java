package io.mpreg.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.AtomicResult;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.engine.node.ThreadedNode;
import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each reply to an append held the whole value twice, so a client that appended repeatedly was
 * disconnected as a slow reader.
 */
class GrowingAtomicValuesTest {

    private static Map<String, Object> append(WireClient client, Object... more) {
        Object[] fields = {
            "region", "r", "key", "k", "operation", "APPEND", "value", "x".repeat(1000)
        };
        Object[] all = new Object[fields.length + more.length];
        System.arraycopy(fields, 0, all, 0, fields.length);
        System.arraycopy(more, 0, all, fields.length, more.length);
        return client.ok("cache.atomic", all);
    }

    @Test
    void longValuesAreLeftOutUnlessTheyAreAskedFor() {
        try (SessionNode node = new SessionNode()) {
            WireClient client = node.connect();
            for (int i = 1; i <= 8; i++) {
                assertThat(append(client)).containsKeys("oldValue", "newValue");
            }
            assertThat(append(client))
                    .containsEntry("truncated", true)
                    .containsEntry("success", true)
                    .doesNotContainKeys("oldValue", "newValue");
            assertThat(append(client, "return", "new").get("newValue").toString()).hasSize(10_000);
            assertThat(append(client, "return", "old"))
                    .containsKey("oldValue")
                    .doesNotContainKeys("newValue", "truncated");
            assertThat(append(client, "return", "none"))
                    .containsEntry("success", true)
                    .doesNotContainKeys("oldValue", "newValue", "truncated");
        }
    }

    @Test
    void aFailedCompareAndSetReturnsALongValueAsReleased() {
        try (SessionNode node = new SessionNode()) {
            WireClient client = node.connect();
            String value = "x".repeat(50_000);
            client.ok("cache.put", "region", "r", "key", "k", "value", value);
            assertThat(
                            client.ok(
                                    "cache.atomic",
                                    "region",
                                    "r",
                                    "key",
                                    "k",
                                    "operation",
                                    "COMPARE_AND_SET",
                                    "expected",
                                    "a",
                                    "value",
                                    "b"))
                    .containsEntry("oldValue", value)
                    .doesNotContainKey("truncated");
        }
    }

    @Test
    void theJavaClientHasBothValuesOrNone(@TempDir Path data) {
        try (ThreadedNode node = new ThreadedNode(data)) {
            CacheClient region = node.client().cache("r");
            region.put("k", "x".repeat(100_000));
            assertThat(region.change("k", AtomicOperation.APPEND, null, "y")).isTrue();
            AtomicResult result = region.atomic("k", AtomicOperation.APPEND, null, "z");
            assertThat(result.oldValue().as(String.class)).endsWith("xy").hasSize(100_001);
            assertThat(result.newValue().as(String.class)).endsWith("xyz");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "[]; 1; [1]; [1]",
                "[ ]; 1; [1]; [1]",
                "[1]; [2]; [1,[2]]; [[2],1]",
                "[1,2]; {\"a\":1}; [1,2,{\"a\":1}]; [{\"a\":1},1,2]",
                "\"a\\\"\"; \"\\\\b\"; \"a\\\"\\\\b\"; \"\\\\ba\\\"\"",
                "\"\"; \"b\"; \"b\"; \"b\""
            })
    void valuesAreJoinedAsJson(String before, String value, String appended, String prepended) {
        CacheClient region = new CacheFixture().client("r");
        for (AtomicOperation end : List.of(AtomicOperation.APPEND, AtomicOperation.PREPEND)) {
            region.put("k", Payload.json(before));
            region.atomic("k", end, null, Payload.json(value));
            assertThat(region.get("k").orElseThrow().payload().text())
                    .isEqualTo(end == AtomicOperation.APPEND ? appended : prepended);
        }
    }
}
