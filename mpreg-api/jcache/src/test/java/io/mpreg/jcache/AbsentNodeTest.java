package io.mpreg.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.MpregUnavailableException;
import io.mpreg.jcache.cache.MpregJCache;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.cache.Cache;
import javax.cache.CacheException;
import javax.cache.CacheManager;
import org.junit.jupiter.api.Test;

/** Managers and caches outlive their node, and exist before it. */
class AbsentNodeTest extends OneNodeCase {

    @Test
    void onlyOperationsNeedTheNode() {
        node.close();
        CacheManager manager = managers.local("mpreg.wait", "20ms");
        Cache<Object, Object> cache = Managers.untyped(manager, "early");
        manager.enableStatistics("early", true);
        SeenEvents.of(cache, false);

        assertThat(cache.unwrap(MpregJCache.class).statistics().getCacheEvictions()).isZero();
        assertThatThrownBy(() -> cache.get("k"))
                .isInstanceOf(CacheException.class)
                .hasMessageContainingAll("MPREG-1503", "mpreg.wait", "mpreg.ear")
                .hasCauseInstanceOf(MpregUnavailableException.class);
        assertThatThrownBy(() -> cache.iterator().hasNext())
                .isInstanceOf(CacheException.class)
                .hasMessageContaining("MPREG-1503");
        assertThat(cache.invokeAll(Set.of(1, 2), (entry, none) -> 1).values())
                .hasSize(2)
                .allSatisfy(
                        result ->
                                assertThatThrownBy(result::get).hasMessageContaining("MPREG-1503"));
        manager.close();
        node = new RealNode();
    }

    @Test
    void anOperationWaitsForTheNode() {
        node.close();
        Cache<Object, Object> cache = fresh("awaited", "mpreg.wait", "2m");
        CompletableFuture<Boolean> stored = new CompletableFuture<>();
        Thread caller = RealNode.daemon(() -> stored.complete(cache.putIfAbsent("k", "v")));
        caller.start();
        await().pollInterval(Duration.ofMillis(5))
                .until(() -> caller.getState() == Thread.State.TIMED_WAITING);

        node = new RealNode().publish();

        assertThat(stored).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(true);
    }

    @Test
    void theNextNodeGetsTheSettingsOfTheRegion() {
        Cache<Object, Object> cache = fresh("again", "mpreg.region", "ttl=1h");
        cache.put("k", "old");
        node.close();
        node = new RealNode().publish();

        assertThat(cache.getAndPut("k", "new")).isNull();
        assertThat(region("again").entry("k").orElseThrow().metadata().timeLeft()).isPresent();
    }

    @Test
    void aListenerFollowsToTheNextNodeWithoutAnOperation() {
        SeenEvents events = SeenEvents.of(fresh("followed"), true);
        node.close();
        node = new RealNode().publish();

        await().pollInterval(Duration.ofMillis(5))
                .until(() -> region("followed").put("k", "v").stored() && !events.lines.isEmpty());
    }
}
