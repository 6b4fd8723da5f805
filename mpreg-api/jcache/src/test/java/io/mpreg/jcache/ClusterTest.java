package io.mpreg.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.grid.jcache.Bucket4jJCache;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.spi.SessionPuts;
import jakarta.persistence.Cacheable;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.io.IOException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.CreatedExpiryPolicy;
import javax.cache.processor.MutableEntry;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Caches of one name on three nodes, with the standard's real clients. */
@Tag("slow")
class ClusterTest {
    private static ThreeNodes nodes;
    private final Managers managers = new Managers();

    @BeforeAll
    static void start(@TempDir Path data) {
        nodes = new ThreeNodes(data);
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    @AfterEach
    void closeManagers() {
        managers.close();
    }

    private <K, V> List<Cache<K, V>> everywhere(
            String name, MutableConfiguration<K, V> configuration, String... properties) {
        return IntStream.range(0, 3)
                .mapToObj(
                        i ->
                                managers.at(nodes.uri(i), null, properties)
                                        .createCache(name, configuration))
                .toList();
    }

    private List<Cache<Object, Object>> everywhere(String name, String... properties) {
        return everywhere(name, new MutableConfiguration<>(), properties);
    }

    private static CompletableFuture<Void> background(Runnable work) {
        return CompletableFuture.runAsync(work, task -> RealNode.daemon(task).start());
    }

    /** Runs an action so many times on each of two threads for each cache. */
    private static <C> void together(List<C> caches, int times, Consumer<C> action) {
        Stream.concat(caches.stream(), caches.stream())
                .map(
                        cache ->
                                background(
                                        () ->
                                                IntStream.range(0, times)
                                                        .forEach(i -> action.accept(cache))))
                .toList()
                .forEach(thread -> thread.orTimeout(2, TimeUnit.MINUTES).join());
    }

    private static Object increment(MutableEntry<Object, Object> entry, Object... none) {
        entry.setValue(entry.exists() ? (Integer) entry.getValue() + 1 : 1);
        return entry.getValue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "true"})
    void aChangeHasReachedAllNodesWhenItReturns(String plain) {
        var caches = everywhere("read-" + plain, "mpreg.plain-writes", plain);
        caches.forEach(cache -> assertThat(cache.get("k")).isNull());
        for (int i = 0; i < 30; i++) {
            Object value = i % 2 == 0 ? "\"\\\u00e4\n\ud800" + i : List.of(i);
            caches.get(i % 3).put("k", value);
            assertThat(caches).allMatch(cache -> value.equals(cache.get("k")));
            assertThat(caches.get((i + 1) % 3).remove("k")).isTrue();
            assertThat(caches).noneMatch(cache -> cache.containsKey("k"));
        }
        caches.get(0).putAll(Map.of(1, 1, 2, 2, 3, 3));
        caches.get(0).removeAll(Set.of(1));
        assertThat(caches.get(2).getAll(Set.of(1, 2, 3))).isEqualTo(Map.of(2, 2, 3, 3));
        caches.get(0).clear();
        assertThat(caches.get(1).iterator()).isExhausted();
    }

    @Test
    void closingKeepsTheEntriesAndDestroyingDropsThemEverywhere() {
        var caches = everywhere("kept");
        caches.get(0).put("k", "v");
        caches.get(0).getCacheManager().close();
        assertThat(caches.get(1).get("k")).isEqualTo("v");

        caches.get(1).getCacheManager().destroyCache("kept");
        assertThat(caches.get(2).get("k")).isNull();

        caches.get(2).put("k", "again");
        assertThat(Managers.untyped(managers.local(), "kept").get("k")).isEqualTo("again");
    }

    @Test
    void processorsOfAllNodesLoseNoUpdate() {
        var caches = everywhere("counter");
        Set<Object> results = ConcurrentHashMap.newKeySet();

        together(caches, 20, cache -> results.add(cache.invoke("n", ClusterTest::increment)));

        assertThat(results).hasSize(120);
        assertThat(caches).allMatch(cache -> cache.get("n").equals(120));
        assertThat(nodes.node(0).client().cache("counter").scan("#", 9, Optional.empty()).keys())
                .containsExactly("n");
    }

    @Test
    void conditionalOperationsHaveOneWinnerAndCompareByEquals() {
        var caches = everywhere("winners");
        AtomicInteger wins = new AtomicInteger();

        together(
                caches,
                1,
                cache ->
                        wins.addAndGet(
                                cache.putIfAbsent("k", new ArrayList<>(List.of(1))) ? 1 : 0));
        together(
                caches,
                1,
                cache -> wins.addAndGet(cache.replace("k", List.of(1), Set.of(2)) ? 10 : 0));
        together(
                caches,
                1,
                cache -> wins.addAndGet(cache.remove("k", new TreeSet<>(Set.of(2))) ? 100 : 0));

        assertThat(wins).hasValue(111);
    }

    @Test
    void aProcessorThatLosesEveryRaceStillFinishes() {
        var caches = everywhere("slow");
        caches.get(0).put("n", 0);
        AtomicBoolean done = new AtomicBoolean();
        AtomicInteger fast = new AtomicInteger();
        CompletableFuture<Void> rival =
                background(
                        () -> {
                            while (!done.get()) {
                                caches.get(0).invoke("n", ClusterTest::increment);
                                fast.incrementAndGet();
                            }
                        });
        CacheClient region = nodes.node(0).client().cache("slow");
        AtomicInteger runs = new AtomicInteger();
        try {
            caches.get(1)
                    .invoke(
                            "n",
                            (entry, none) -> {
                                assertThat(runs.incrementAndGet()).isLessThan(10);
                                int before = fast.get();
                                // It goes on when the rival has won again, or waits in the line.
                                await().pollInterval(Duration.ofMillis(2))
                                        .until(
                                                () ->
                                                        fast.get() > before + 1
                                                                || region.get("%turn:n")
                                                                        .filter(
                                                                                line ->
                                                                                        line.payload()
                                                                                                .text()
                                                                                                .contains(
                                                                                                        " "))
                                                                        .isPresent());
                                return increment(entry);
                            });
        } finally {
            done.set(true);
            rival.join();
        }
        assertThat(runs).hasValueGreaterThan(2);
        assertThat(caches.get(2).get("n")).isEqualTo(fast.get() + 1);
    }

    @Test
    void theWriterGetsEachChangeOnceAndInTheOrderOfTheCache() {
        Database database = new Database();
        var caches = everywhere("written", database.behind());

        together(caches, 15, cache -> cache.invoke("n", ClusterTest::increment));

        assertThat(database.written).isEqualTo(IntStream.rangeClosed(1, 90).boxed().toList());

        AtomicInteger next = new AtomicInteger();
        together(
                caches,
                3,
                cache ->
                        cache.putAll(
                                Map.of("x", next.incrementAndGet(), "y", next.incrementAndGet())));

        assertThat(database.written).hasSize(90 + 36);
        assertThat(caches.get(1).getAll(Set.of("n", "x", "y"))).isEqualTo(database.rows);
    }

    @Test
    void oneNodeLoadsAKeyThatAllMiss() {
        Database database = new Database();
        database.rows.put("k", "row");

        together(
                everywhere("loaded", database.behind()),
                1,
                cache -> assertThat(cache.get("k")).isEqualTo("row"));

        assertThat(database.loads).hasValue(1);
    }

    @Test
    void eachListenerGetsEachChangeOfEveryNodeOnce() {
        var caches = everywhere("heard");
        SeenEvents own = SeenEvents.of(caches.get(0), true);
        SeenEvents remote = SeenEvents.of(caches.get(1), true);
        List<SeenEvents> all =
                List.of(
                        own,
                        remote,
                        SeenEvents.of(caches.get(0), false),
                        SeenEvents.of(caches.get(2), false));
        List<Integer> key = List.of(7);

        caches.get(0).put(key, "a");
        assertThat(own.lines).containsExactly("CREATED [7] null>a");
        remote.awaitExactly("CREATED [7] null>a");
        caches.get(1).replace(key, "a", "b");
        assertThat(remote.lines).endsWith("UPDATED [7] a>b");
        caches.get(2).remove(key);

        all.forEach(
                events ->
                        events.awaitExactly(
                                "CREATED [7] null>a", "UPDATED [7] a>b", "REMOVED [7] b>b"));
    }

    @Test
    void anExpiryReachesTheListenersOfAllNodes() {
        var caches =
                everywhere(
                        "expiring",
                        new MutableConfiguration<>()
                                .setExpiryPolicyFactory(
                                        CreatedExpiryPolicy.factoryOf(
                                                new javax.cache.expiry.Duration(
                                                        TimeUnit.MILLISECONDS, 300))));
        List<SeenEvents> all = caches.stream().map(cache -> SeenEvents.of(cache, true)).toList();

        caches.get(1).put("k", 1);

        await().until(() -> caches.stream().allMatch(cache -> cache.get("k") == null));
        all.forEach(events -> events.awaitExactly("CREATED k null>1", "EXPIRED k 1>1"));
    }

    @Test
    void aNodeThatHasNotJoinedTakesPutsRemovalsAndLoadsAndLeavesNoOlderValue() {
        Cache<Object, Object> other = Managers.untyped(managers.at(nodes.uri(1), null), "early");
        Cache<Object, Object> otherCleared =
                Managers.untyped(other.getCacheManager(), "early-cleared");
        Cache<Object, Object> otherClosed =
                Managers.untyped(other.getCacheManager(), "early-closed");
        other.putAll(
                Map.of(
                        "changed",
                        "old",
                        "same",
                        "v",
                        "removed",
                        "old",
                        "untouched",
                        "v",
                        "loaded",
                        "newer"));
        otherCleared.put("k", "old");
        otherClosed.put("k", "old");
        nodes.restartApart("mpreg.queue.owner-wait", "1s");
        Database database = new Database();
        database.rows.putAll(Map.of("loaded", "row", "stale", "row"));
        CacheManager starting = managers.local();
        Cache<Object, Object> cache = starting.createCache("early", database.behind());
        try {
            cache.put("changed", "new");
            cache.putAll(Map.of("same", "v", "added", "v"));
            cache.remove("removed");
            Cache<Object, Object> cleared = Managers.untyped(starting, "early-cleared");
            cleared.clear();
            cleared.put("warm", "v");
            try (Cache<Object, Object> closed = Managers.untyped(starting, "early-closed")) {
                closed.put("k", "new");
            }
            assertThat(cache.get("changed")).isEqualTo("new");
            assertThat(cache.get("loaded")).isEqualTo("row");
            assertThat(cache.getAll(Set.of("stale", "added"))).hasSize(2);
            assertThat(database.written).hasSize(3);
            assertThatThrownBy(() -> cache.putIfAbsent("k", 1))
                    .hasMessageContainingAll("MPREG-1503", "not joined")
                    .cause()
                    .hasCauseInstanceOf(MpregException.class);
            assertThatThrownBy(() -> cache.putIfAbsent("k", 1))
                    .as("without a wait")
                    .hasMessageContaining("MPREG-1503")
                    .cause()
                    .hasNoCause();
        } finally {
            nodes.connect();
        }

        Cache<Object, Object> joined = Managers.untyped(managers.local(), "early");
        Set<String> keys =
                Set.of("changed", "same", "removed", "untouched", "added", "loaded", "stale");
        await().pollInterval(Duration.ofMillis(20))
                .untilAsserted(
                        () -> {
                            assertThat(List.of(other.getAll(keys), joined.getAll(keys)))
                                    .containsOnly(
                                            Map.of(
                                                    "same",
                                                    "v",
                                                    "untouched",
                                                    "v",
                                                    "added",
                                                    "v",
                                                    "loaded",
                                                    "newer"));
                            assertThat(otherCleared.getAll(Set.of("k", "warm")))
                                    .containsOnlyKeys("warm");
                            assertThat(otherClosed.get("k")).isNull();
                        });
        assertThat(cache.putIfAbsent("k", 1)).isTrue();
    }

    @Test
    void bucket4jHandsOutEachTokenOnce() {
        BucketConfiguration hundred =
                BucketConfiguration.builder()
                        .addLimit(
                                limit ->
                                        limit.capacity(100)
                                                .refillIntervally(100, Duration.ofDays(1)))
                        .build();
        List<Bucket> buckets =
                everywhere("buckets", new MutableConfiguration<String, byte[]>()).stream()
                        .<Bucket>map(
                                cache ->
                                        Bucket4jJCache.entryProcessorBasedBuilder(cache)
                                                .build()
                                                .getProxy("ann", () -> hundred))
                        .toList();
        AtomicInteger granted = new AtomicInteger();

        together(buckets, 25, bucket -> granted.addAndGet(bucket.tryConsume(1) ? 1 : 0));

        assertThat(granted).hasValue(100);
    }

    enum Market {
        EU,
        US
    }

    @Embeddable
    record Listing(Market market, String article) implements Serializable {}

    @Entity(name = "Price")
    @Cacheable
    static class Price {
        @EmbeddedId Listing listing;
        BigDecimal amount;
    }

    @Entity(name = "Shop")
    @Cacheable
    static class Shop {
        @Id long id;
        String city;
    }

    private static SessionFactory hibernate(int node, Path folder) throws IOException {
        Path file = folder.resolve(node + ".properties");
        Files.writeString(
                file, "mpreg.prefix=shop.\n" + (node == 0 ? "" : "mpreg.url=" + nodes.uri(node)));
        return new org.hibernate.cfg.Configuration()
                .addAnnotatedClass(Price.class)
                .addAnnotatedClass(Shop.class)
                .setProperty("jakarta.persistence.jdbc.url", "jdbc:h2:mem:shop")
                .setProperty("hibernate.hbm2ddl.auto", node == 0 ? "create" : "none")
                .setProperty("hibernate.generate_statistics", "true")
                .setProperty("hibernate.cache.use_query_cache", "true")
                .setProperty("hibernate.cache.default_cache_concurrency_strategy", "read-write")
                .setProperty("hibernate.cache.region.factory_class", "jcache")
                .setProperty("hibernate.javax.cache.missing_cache_strategy", "create")
                .setProperty("hibernate.javax.cache.uri", file.toUri().toString())
                .buildSessionFactory();
    }

    private static List<Long> shopsInRome(SessionFactory factory) {
        return factory.fromTransaction(
                session ->
                        session.createSelectionQuery(
                                        "select id from Shop where city = :city", Long.class)
                                .setParameter("city", "Rome")
                                .setCacheable(true)
                                .getResultList());
    }

    @Test
    void hibernateSharesItsSecondLevelCacheBetweenTwoNodes(@TempDir Path folder)
            throws IOException {
        Listing apple = new Listing(Market.EU, "apple");
        try (LogLines quiet = new LogLines("org.hibernate", line -> {});
                LogLines warnings = new LogLines("io.mpreg.jcache", line -> {});
                SessionFactory here = hibernate(0, folder);
                SessionFactory there = hibernate(1, folder)) {
            here.inTransaction(
                    session -> {
                        Price price = new Price();
                        price.listing = apple;
                        price.amount = BigDecimal.ONE;
                        session.persist(price);
                        Shop shop = new Shop();
                        shop.id = 17;
                        shop.city = "Rome";
                        session.persist(shop);
                    });
            Supplier<BigDecimal> amount =
                    () -> there.fromTransaction(session -> session.find(Price.class, apple).amount);
            // An entry is valid only for sessions that have begun after it, by each JVM's clock.
            Runnable tick =
                    () -> {
                        long now = System.currentTimeMillis();
                        await().pollInterval(Duration.ofMillis(1))
                                .until(() -> System.currentTimeMillis() > now + 1);
                    };
            tick.run();
            assertThat(amount.get()).isEqualByComparingTo("1");

            here.inTransaction(session -> session.find(Price.class, apple).amount = BigDecimal.TEN);
            tick.run();
            assertThat(amount.get()).isEqualByComparingTo("10");
            assertThat(there.getStatistics().getPrepareStatementCount()).isZero();

            assertThat(shopsInRome(there)).containsExactly(17L);
            assertThat(shopsInRome(here)).containsExactly(17L);
            assertThat(here.getStatistics().getQueryCacheHitCount())
                    .as("%s", warnings.lines())
                    .isOne();

            here.inTransaction(session -> session.find(Shop.class, 17L).city = "Oslo");
            assertThat(shopsInRome(there)).isEmpty();
            assertThat(warnings.lines()).isEmpty();
        }
    }

    @Test
    void noEntityStaysStaleWhenOneNodeUpdatesWhileAnotherLoads(@TempDir Path folder)
            throws Exception {
        try (LogLines quiet = new LogLines("org.hibernate", line -> {});
                SessionFactory here = hibernate(0, folder);
                SessionFactory there = hibernate(1, folder)) {
            List<Long> ids = LongStream.range(1_000, 1_400).boxed().toList();
            here.inTransaction(
                    session ->
                            session.createNativeMutationQuery(
                                            "insert into Shop (id, city) select x, 'Oslo' from system_range(1000, 1399)")
                                    .executeUpdate());

            for (long id : ids) {
                CompletableFuture<?> load =
                        CompletableFuture.runAsync(
                                () -> there.inTransaction(session -> session.find(Shop.class, id)));
                here.inTransaction(session -> session.find(Shop.class, id).city = "Bern");
                load.join();
            }

            assertThat(ids)
                    .filteredOn(
                            id ->
                                    !there.fromTransaction(
                                                    session -> session.find(Shop.class, id).city)
                                            .equals("Bern"))
                    .isEmpty();
        }
    }

    @Test
    void batchesOfAllNodesChangeEveryKey() {
        List<Cache<Object, Object>> caches = everywhere("batches");
        Map<Object, Object> entries = new HashMap<>();
        IntStream.range(0, 140).forEach(i -> entries.put(i, "v" + i));

        together(caches, 1, cache -> cache.putAll(entries));
        assertThat(caches)
                .allSatisfy(cache -> assertThat(cache.getAll(entries.keySet())).isEqualTo(entries));

        caches.get(1).removeAll(entries.keySet());
        assertThat(caches)
                .allSatisfy(cache -> assertThat(cache.getAll(entries.keySet())).isEmpty());
    }

    @Test
    void aSessionStoresOnlyItsChangedAttributesAndDoesSoTogetherBeforeItsRecord() {
        List<Cache<Object, Object>> attributes = everywhere("com.ibm.ws.session.attr.shop");
        Cache<Object, Object> here = attributes.get(0);
        Cache<Object, Object> records = everywhere("com.ibm.ws.session.meta.shop").get(0);
        records.put("s", "record");
        here.put("s.read", new byte[] {1});
        MpregClient node = nodes.node(0).client();
        Supplier<List<Long>> versions =
                () ->
                        Stream.of(
                                        node.cache(here.getName()).entry("s.read"),
                                        node.cache(records.getName()).entry("s"))
                                .map(entry -> entry.orElseThrow().metadata().version())
                                .toList();
        List<Long> before = versions.get();

        // The calls of Open Liberty for one write.
        new SessionPuts()
                .during(
                        () -> {
                            List.of("s.read", "s.one", "s.two")
                                    .forEach(key -> here.put(key, new byte[] {1}));
                            assertThat(here.containsKey("s.one")).isFalse();
                            assertThat(records.replace("s", "record", "record")).isTrue();
                            assertThat(attributes.get(2).getAll(Set.of("s.one", "s.two")))
                                    .hasSize(2);
                            assertThat(records.replace("s", "record", "record")).isTrue();
                        });

        assertThat(versions.get()).isEqualTo(before);
    }

    @Test
    void overlappingBatchesWithAWriterLeaveCacheAndDatabaseEqualAndNoClaim() {
        Database database = new Database();
        List<Cache<Object, Object>> caches = everywhere("written-batches", database.behind());
        AtomicInteger batches = new AtomicInteger();

        together(
                caches,
                2,
                cache -> {
                    int batch = batches.getAndIncrement();
                    Map<Object, Object> entries = new HashMap<>();
                    IntStream.range(batch, batch + 10).forEach(key -> entries.put(key, batch));
                    cache.putAll(entries);
                });

        assertThat(database.written).hasSize(120);
        assertThat(caches.get(1).getAll(database.rows.keySet())).isEqualTo(database.rows);
        assertThat(database.loads).hasValue(0);
        assertThat(nodes.node(0).client().cache("written-batches").stats().size())
                .isEqualTo(database.rows.size());
    }

    @Test
    void aBatchOfLoadsHasTheClaimsAndWritesOfAllItsKeysUnderWayTogether() {
        Database database = new Database();
        IntStream.range(0, 50).forEach(key -> database.rows.put(key, "v" + key));
        Cache<Object, Object> cache = everywhere("loaded-batches", database.behind()).get(0);
        cache.put("first", 0);

        assertThat(
                        nodes.roundTrips(
                                () ->
                                        assertThat(cache.getAll(database.rows.keySet()))
                                                .isEqualTo(database.rows)))
                .as("fewer than one each for the claim, the write and the release of a key")
                .isLessThan(3 * 50);
    }
}
