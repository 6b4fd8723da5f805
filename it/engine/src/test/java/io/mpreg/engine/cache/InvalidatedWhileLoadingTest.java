package io.mpreg.engine.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheLookup;
import io.mpreg.api.cache.CacheReservation;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.engine.node.ThreadedNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A client over a connection kept what it had loaded although the key was invalidated meanwhile,
 * and the old value stayed for everybody.
 */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
@Tag("slow")
class InvalidatedWhileLoadingTest {

    private static final PutOptions HOW = PutOptions.NONE.tags("t").dependsOn("input");

    @TempDir Path data;

    private static void nothingOldIsKept(CacheClient region, CacheClient other) {
        List<Consumer<CacheClient>> changes =
                List.of(
                        cache -> cache.invalidate("k"),
                        cache -> cache.invalidatePattern("k"),
                        cache -> cache.invalidateTag("t"),
                        cache -> cache.invalidateDependency("input"),
                        cache -> cache.invalidate("input"),
                        cache -> cache.remove("k"),
                        CacheClient::clear);
        for (Consumer<CacheClient> change : changes) {
            String loaded =
                    region.getOrLoad(
                            "k",
                            String.class,
                            key -> {
                                change.accept(other);
                                return "old";
                            },
                            HOW);
            assertThat(loaded).isEqualTo("old");
            assertThat(region.get("k")).isEmpty();
        }
        region.getOrLoad("k", String.class, key -> "new", HOW);
        assertThat(other.get("k", String.class)).contains("new");
    }

    @Test
    void aClientOverAConnectionKeepsNothingOld() {
        try (ThreadedNode node = new ThreadedNode(data)) {
            RemoteMpregClient client = node.client();
            nothingOldIsKept(client.cache("r"), client.cache("r"));
            client.cache("r").clear();
            nothingOldIsKept(
                    client.cache("r"), node.node.client("other", Codecs.plain()).cache("r"));
        }
    }

    @Test
    void whatIsWrittenWhileItLoadsStays() {
        try (ThreadedNode node = new ThreadedNode(data)) {
            CacheClient region = node.client().cache("r");
            region.getOrLoad(
                    "k",
                    String.class,
                    key -> {
                        region.put("k", "written");
                        return "loaded";
                    },
                    PutOptions.NONE);
            assertThat(region.get("k", String.class)).contains("written");
        }
    }

    @Test
    void placesSayWhetherSomethingHappenedBetweenThem() {
        try (ThreadedNode node = new ThreadedNode(data)) {
            CacheClient region = node.client().cache("r");
            CacheReservation first = place(region.getOrReserve("k", HOW));
            CacheReservation same = place(region.getOrReserve("k", HOW));
            assertThat(same.generation()).isEqualTo(first.generation());
            region.invalidateTag("t");
            CacheReservation later = place(region.getOrReserve("k", HOW));
            assertThat(later.generation()).isNotEqualTo(first.generation());
            assertThat(first.keep("old")).isFalse();
            same.close();
            assertThat(later.keep("new")).isTrue();
            assertThat(later.keep("again")).isFalse();
            assertThat(region.get("k", String.class)).contains("new");
        }
    }

    @Test
    void anOldEntryIsLoadedAnewOverAConnectionToo() {
        try (ThreadedNode node = new ThreadedNode(data)) {
            CacheClient region = node.client().cache("r");
            region.configure(RegionSpec.defaults().refreshAfter(Duration.ofNanos(1)));
            region.put("k", "old");
            CompletableFuture<Void> loaded = new CompletableFuture<>();
            String found = "old";
            while (!loaded.isDone()) {
                // Old after a millisecond.
                found =
                        region.getOrLoad(
                                "k",
                                String.class,
                                key -> {
                                    loaded.complete(null);
                                    return "new";
                                },
                                PutOptions.NONE);
            }
            while (!"new".equals(found)) {
                found = region.getOrLoad("k", String.class, key -> "new", PutOptions.NONE);
            }
        }
    }

    @Test
    void aNodeThatKnowsNoReservationsKeepsWhatIsLoaded() {
        try (ThreadedNode node = new ThreadedNode(data)) {
            CacheClient region =
                    node.client(
                                    frame ->
                                            frame.replaceAll(
                                                    "\"(reserve|tags|dependsOn)\"", "\"$1-\""))
                            .cache("r");
            assertThat(region.getOrLoad("k", String.class, key -> "v", HOW)).isEqualTo("v");
            assertThat(region.get("k", String.class)).contains("v");
            assertThat(region.getOrLoad("k", String.class, key -> "w", HOW)).isEqualTo("v");
        }
    }

    private static CacheReservation place(CacheLookup found) {
        assertThat(found.value()).isEmpty();
        return found.reservation().orElseThrow();
    }
}
