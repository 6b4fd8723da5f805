package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.MpregRegion;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.RegionSpec.Conflict;
import io.mpreg.api.cache.RegionSpec.Mode;
import io.mpreg.api.cache.RegionSpec.Policy;
import io.mpreg.api.cache.RegionSpec.WithoutMajority;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.cdi.fake.Partial;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.codec.Codecs;
import io.mpreg.client.ClientThreads;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.se.SeContainer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** A region that an application declares has its settings before anything uses it. */
class RegionAnnotationTest {
    private static final RegionSpec PRICES =
            RegionSpec.defaults()
                    .mode(Mode.REPLICATED)
                    .policy(Policy.LRU)
                    .maxEntries(5)
                    .maxBytes(1024)
                    .timeToLive(Duration.ofHours(1))
                    .maxIdle(Duration.ZERO)
                    .refreshAfter(Duration.ofMinutes(50))
                    .conflict(Conflict.MANUAL)
                    .withoutMajority(WithoutMajority.REFUSE);

    @ApplicationScoped
    @MpregRegion(
            name = "prices",
            mode = Mode.REPLICATED,
            policy = Policy.LRU,
            maxEntries = 5,
            maxBytes = "1KiB",
            ttl = "1h")
    @MpregRegion(name = "unused")
    public static class Shop {
        @MpregRegion(
                name = "prices",
                ttl = "60m",
                maxIdle = "0",
                refreshAfter = "50m",
                conflict = Conflict.MANUAL,
                withoutMajority = WithoutMajority.REFUSE)
        @MpregCached(region = "prices")
        public int price(String article) {
            return 1;
        }
    }

    /** Starts an application whose background work waits in a list. */
    private static SeContainer start(List<Runnable> background) {
        ClientThreads threads = Partial.of(ClientThreads.class, new IdleThreads(background));
        Application application =
                new Application(
                        "shop",
                        ApplicationSettings.read(key -> Optional.empty()),
                        threads,
                        Runnable::run,
                        Codecs.standard(Shop.class.getClassLoader()));
        return Container.of(
                new MpregExtension(() -> application, () -> key -> Optional.empty()), Shop.class);
    }

    @SuppressWarnings("UnusedMethod") // called by reflection through Partial
    private record IdleThreads(List<Runnable> background) {
        Runnable upkeep(Duration unusedDelay, Runnable unusedAction) {
            return () -> {};
        }

        Executor callbacks() {
            return background::add;
        }

        long millis() {
            return 0;
        }

        void close() {}
    }

    @Test
    void theFirstUseDeclaresTheRegionToEachNode() {
        try (SeContainer container = start(new ArrayList<>())) {
            try (MemoryNode first = MemoryNode.published("first")) {
                container.select(Shop.class).get().price("apple");
                container.select(Shop.class).get().price("pear");
                assertThat(first.caches.get("prices").declared)
                        .containsExactly(Map.entry(PRICES, 0));
            }
            try (MemoryNode second = MemoryNode.published("second")) {
                container
                        .select(MpregClient.class)
                        .get()
                        .cache("prices")
                        .getOrLoad("k", Integer.class, key -> 1, PutOptions.NONE);
                assertThat(second.caches.get("prices").declared)
                        .containsExactly(Map.entry(PRICES, 0));
            }
        }
    }

    @Test
    void aRegionIsDeclaredWithoutAUse() {
        List<Runnable> background = new ArrayList<>();
        try (MemoryNode node = MemoryNode.published("n");
                SeContainer container = start(background)) {
            container.select(MpregClient.class).get().cache("late").declare(PRICES);
            List.copyOf(background).forEach(Runnable::run);

            assertThat(node.caches.get("unused").declared)
                    .containsExactly(Map.entry(RegionSpec.defaults(), 0));
            assertThat(node.caches.get("late").declared).containsExactly(Map.entry(PRICES, 0));
        }
    }

    @ApplicationScoped
    @MpregRegion(name = "prices", ttl = "2h")
    public static class Rival {}

    @Test
    void contradictingDeclarationsAreRefusedWithBothPlaces() {
        assertThatThrownBy(() -> Container.of(Shop.class, Rival.class).close())
                .hasMessageContainingAll(
                        "region 'prices'", "ttl", Shop.class.getName(), Rival.class.getName());
    }

    @ApplicationScoped
    @MpregRegion(name = "no name")
    @MpregRegion(name = "a", ttl = "soon")
    @MpregRegion(name = "b", maxEntries = 0)
    @MpregRegion(name = "c", maxBytes = "much")
    @MpregRegion(
            name = "d",
            mode = {Mode.LOCAL, Mode.REPLICATED})
    public static class Wrong {}

    @Test
    void wrongValuesAreRefusedByRegionAndMember() {
        assertThatThrownBy(() -> Container.of(Wrong.class).close())
                .hasMessageContainingAll(
                        "@MpregRegion on " + Wrong.class.getName(),
                        "region 'no name'",
                        "'soon'",
                        "maxEntries",
                        "'much'",
                        "choose one");
    }
}
