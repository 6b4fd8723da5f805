package io.mpreg.engine.issues;

import static io.mpreg.api.cache.AtomicOperation.INCREMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The counters of two nodes in a default region reset each other. */
class CountersOnSeveralNodesTest {
    @TempDir Path data;
    private SimulatedNodes nodes;

    @BeforeEach
    void start() {
        nodes = new SimulatedNodes(1, data).inMemory().start("a", "b", "c");
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void pass(long millis) {
        nodes.advance(Duration.ofMillis(millis));
    }

    private CacheClient on(String node) {
        return nodes.client(node).cache("r");
    }

    @Test
    void anAtomicOperationDropsCopiesButNoCounters() {
        on("c").getOrLoad("n", Integer.class, key -> 7, PutOptions.NONE);
        pass(10);
        for (String node : List.of("a", "b", "a", "b", "a")) {
            on(node).put("n", 0, PutOptions.NONE.ifAbsent(true));
            on(node).atomic("n", INCREMENT, null, 1);
            pass(1000);
        }
        assertThat(on("a").get("n", Long.class)).contains(3L);
        assertThat(on("b").get("n", Long.class)).contains(2L);
        assertThat(on("c").contains("n")).isFalse();
        on("c").put("n", 0);
        pass(10);
        assertThat(List.of("a", "b")).noneMatch(node -> on(node).contains("n"));
    }
}
