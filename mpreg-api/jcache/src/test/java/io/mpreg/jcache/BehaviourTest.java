package io.mpreg.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.PutOptions;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.cache.Cache;
import javax.cache.CacheException;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableCacheEntryListenerConfiguration;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.event.CacheEntryCreatedListener;
import javax.cache.event.CacheEntryListenerException;
import javax.cache.expiry.AccessedExpiryPolicy;
import javax.cache.expiry.ExpiryPolicy;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** The rules of a cache on one node that the TCK does not check. */
class BehaviourTest extends OneNodeCase {

    private Optional<Duration> timeLeft(String name) {
        return region(name).entry("k").orElseThrow().metadata().timeLeft();
    }

    @Test
    void valuesKeepTheirTypesAndAreCopies() {
        Cache<Object, Object> cache = Managers.untyped(managers.at(node.url(), null), "values");
        for (Object key : List.of("plain", List.of("carried"))) {
            for (Object value :
                    List.of(
                            "",
                            "ä\"",
                            "\ud800",
                            1L,
                            -1,
                            (short) 1,
                            (byte) -1,
                            -0.0,
                            Float.NaN,
                            true,
                            'c',
                            BigDecimal.TEN,
                            new byte[0])) {
                cache.put(key, value);
                assertThat(fresh("values").get(key)).isEqualTo(value).hasSameClassAs(value);
            }
        }
        Cache<Object, Object> local = fresh("values");
        byte[] bytes = {1};
        local.put("k", bytes);
        bytes[0] = 2;
        ((byte[]) local.get("k"))[0] = 3;
        assertThat(local.replace("k", new byte[] {1}, "equal")).isTrue();
    }

    @Test
    void aPolicySetsTheLifetimeOfEachCreationUpdateAndRead() {
        ExpiryPolicy policy =
                new ExpiryPolicy() {
                    @Override
                    public javax.cache.expiry.Duration getExpiryForCreation() {
                        return javax.cache.expiry.Duration.ONE_HOUR;
                    }

                    @Override
                    public javax.cache.expiry.Duration getExpiryForAccess() {
                        return new javax.cache.expiry.Duration(TimeUnit.DAYS, 3);
                    }

                    @Override
                    public javax.cache.expiry.Duration getExpiryForUpdate() {
                        return new javax.cache.expiry.Duration(TimeUnit.DAYS, Long.MAX_VALUE);
                    }
                };
        Cache<Object, Object> cache =
                managers.local("mpreg.region", "ttl=9d")
                        .createCache(
                                "life",
                                new MutableConfiguration<>().setExpiryPolicyFactory(() -> policy));

        cache.put("k", 1);
        assertThat(timeLeft("life").orElseThrow().toDays()).isZero();
        cache.get("k");
        assertThat(timeLeft("life").orElseThrow().toDays()).isBetween(2L, 3L);
        cache.put("k", 2);
        assertThat(timeLeft("life")).isEmpty();
    }

    @Test
    void anEntryThatExpiresByItsReadIsNoRemovalForListeners() {
        Cache<Object, Object> once =
                managers.local()
                        .createCache(
                                "once",
                                new MutableConfiguration<>()
                                        .setExpiryPolicyFactory(
                                                AccessedExpiryPolicy.factoryOf(
                                                        javax.cache.expiry.Duration.ZERO)));
        List<SeenEvents> all =
                List.of(SeenEvents.of(once, true), SeenEvents.of(fresh("once"), false));
        region("once").put("k", "v");
        all.get(0).awaitExactly("CREATED k null>v");

        assertThat(once.get("k")).isEqualTo("v");

        all.forEach(events -> events.awaitExactly("CREATED k null>v", "EXPIRED k v>v"));
    }

    @Test
    void aWriterIsCalledOnceAlthoughTheEntryGoesMeanwhile() {
        Database database = new Database();
        Cache<Object, Object> cache = managers.local().createCache("once", database.behind());
        cache.put("k", "a");
        database.afterCall = () -> region("once").invalidate("k");

        assertThat(cache.getAndReplace("k", "b")).isEqualTo("a");

        assertThat(database.written).containsExactly("a", "b");
        assertThat(cache.containsKey("k")).isTrue();
    }

    @Test
    void aChangeThatPassesTheClaimIsNotLostAndTheWriterEndsWithTheValueOfTheCache() {
        Database database = new Database();
        Cache<Object, Object> cache = managers.local().createCache("passed", database.behind());
        Deque<String> rivals = new ArrayDeque<>();
        cache.put("k", "a");
        database.afterCall =
                () ->
                        Optional.ofNullable(rivals.poll())
                                .ifPresent(value -> region("passed").put("k", value));

        rivals.add("x");
        cache.invoke(
                "k",
                (entry, none) -> {
                    entry.setValue(entry.getValue() + "+");
                    return null;
                });
        assertThat(cache.get("k")).isEqualTo("x+");
        rivals.add("y");
        assertThat(cache.replace("k", "x+", "b")).isFalse();
        rivals.add("z");
        assertThat(cache.getAndReplace("k", "c")).isEqualTo("z");

        assertThat(database.written).containsExactly("a", "a+", "x+", "b", "y", "c");
    }

    @Test
    void aRemovalDuringALoadIsNotUndoneByIt() {
        Database database = new Database();
        database.rows.put("k", "old");
        Cache<Object, Object> loading = managers.local().createCache("race", database.behind());
        Cache<Object, Object> removing = fresh("race");
        Thread remover = RealNode.daemon(() -> removing.remove("k"));
        database.afterCall =
                () -> {
                    remover.start();
                    await().pollInterval(Duration.ofMillis(2))
                            .until(
                                    () ->
                                            remover.getState() == Thread.State.TIMED_WAITING
                                                    || !remover.isAlive());
                };

        assertThat(loading.get("k")).isEqualTo("old");

        await().pollInterval(Duration.ofMillis(2)).until(() -> !remover.isAlive());
        assertThat(removing.containsKey("k")).isFalse();
    }

    @Test
    void theClaimOfADeadHolderEndsWithItsLeaseAndRubbishIsNone() {
        Cache<Object, Object> cache = fresh("claims");
        cache.put("k", 0);
        Payload ticket =
                new Payload(
                        "text/plain", (UUID.randomUUID() + "/1").getBytes(StandardCharsets.UTF_8));
        region("claims").put("%turn:k", ticket, PutOptions.NONE.timeToLive(Duration.ofMillis(100)));
        assertThat(cache).hasSize(1);
        assertThat(cache.getAndPut("k", 1)).isEqualTo(0);

        region("claims").put("%turn:k", "rubbish");
        assertThat(cache.getAndPut("k", 2)).isEqualTo(1);
        assertThat(keysOf("claims")).containsExactly("k");
    }

    @Test
    void aFullRegionRefusesAPutAndStillTakesARemoval() {
        Database database = new Database();
        Cache<Object, Object> plain =
                fresh("full", "mpreg.region", "policy=NO_EVICTION max-entries=2");
        plain.putAll(Map.of(1, 1, 2, 2));

        assertThatThrownBy(() -> plain.put(3, 3))
                .isInstanceOf(CacheException.class)
                .hasMessageContaining(ErrorCode.REGION_FULL.id());
        assertThat(managers.local().createCache("full", database.behind()).remove(1)).isTrue();
    }

    @Test
    void aValueThatTheRegionRefusesAfterTheWriterLeavesNoStaleOne() {
        Database database = new Database();
        Cache<Object, Object> cache =
                managers.local("mpreg.region", "max-bytes=4KiB")
                        .createCache("small", database.behind());
        cache.put("k", "old");

        assertThatThrownBy(() -> cache.put("k", new byte[9000])).isInstanceOf(CacheException.class);

        assertThat(cache.containsKey("k")).isFalse();
    }

    @Test
    void aProcessorThatChangesItsKeyThroughTheCacheFailsInsteadOfLooping() {
        Cache<Object, Object> cache = fresh("loop");
        AtomicInteger runs = new AtomicInteger();

        assertThatThrownBy(
                        () ->
                                cache.invoke(
                                        "k",
                                        (entry, none) ->
                                                cache.getAndPut("k", runs.incrementAndGet())))
                .isInstanceOf(CacheException.class)
                .hasMessageContainingAll("MPREG-1409", "its own key");
    }

    @Test
    void aSynchronousListenerMayChangeItsKeyAndItsFailureStopsNoOtherKey() {
        Cache<Object, Object> cache = fresh("heard");
        CacheEntryCreatedListener<Object, Object> listener =
                events -> {
                    cache.put(events.iterator().next().getKey(), "seen");
                    throw new IllegalStateException("broken");
                };
        cache.registerCacheEntryListener(
                new MutableCacheEntryListenerConfiguration<>(() -> listener, null, false, true));

        assertThatThrownBy(() -> cache.putAll(Map.of(1, "a", 2, "b")))
                .isInstanceOf(CacheEntryListenerException.class)
                .hasRootCauseMessage("broken");

        assertThat(cache.getAll(Set.of(1, 2))).isEqualTo(Map.of(1, "seen", 2, "seen"));
    }

    @Test
    void aListenerThatFallsBehindIsReportedAndGoesOn() {
        node.close();
        node = new RealNode("mpreg.pubsub.buffer", "8").publish();
        Cache<Object, Object> cache = fresh("behind");
        CompletableFuture<Void> free = new CompletableFuture<>();
        Set<Object> seen = ConcurrentHashMap.newKeySet();
        CacheEntryCreatedListener<Object, Object> slow =
                events -> {
                    free.join();
                    seen.add(events.iterator().next().getKey());
                };
        cache.registerCacheEntryListener(
                new MutableCacheEntryListenerConfiguration<>(() -> slow, null, false, false));

        try (LogLines log = new LogLines("io.mpreg.jcache", line -> {})) {
            IntStream.range(0, 500).forEach(i -> cache.put(i, i));
            free.complete(null);
            await().pollInterval(Duration.ofMillis(5))
                    .until(
                            () -> {
                                region("behind").remove("late");
                                region("behind").put("late", "v");
                                return seen.contains("late");
                            });
            assertThat(log.lines().get(0))
                    .contains("MPREG-1429", "missed a run of events", "(1 so far)");
        }
    }

    @Test
    void anIteratorAndRemoveAllPassEveryPage() {
        Cache<Object, Object> cache = fresh("many");
        IntStream.range(0, 9000).forEach(i -> cache.put(i, i));
        Set<Object> seen = new HashSet<>();

        cache.forEach(entry -> assertThat(seen.add(entry.getKey())).isTrue());
        cache.removeAll();

        assertThat(seen).hasSize(9000);
        assertThat(keysOf("many")).isEmpty();
    }

    @Test
    void twoApplicationsHaveMBeansForOneCacheAndSeeItsEvictions() throws JMException {
        var configuration = new MutableConfiguration<>().setStatisticsEnabled(true);
        Cache<Object, Object> first =
                managers.local("mpreg.region", "max-entries=5 policy=LRU")
                        .createCache("beans", configuration);
        Cache<Object, Object> second = managers.local().createCache("beans", configuration);
        IntStream.range(0, 8).forEach(i -> first.put(i, i));
        var server = ManagementFactory.getPlatformMBeanServer();
        ObjectName name =
                new ObjectName(
                        "javax.cache:type=CacheStatistics,CacheManager=mpreg.local,Cache=beans");
        ObjectName all = new ObjectName(name + ",*");

        assertThat(server.queryNames(all, null)).hasSize(2);
        second.close();
        assertThat(server.getAttribute(name, "CacheEvictions")).isEqualTo(3L);
        assertThat(server.getAttribute(name, "UnreadableEntries")).isEqualTo(0L);
        server.invoke(name, "clear", null, null);
        assertThat(server.getAttribute(name, "CacheEvictions")).isEqualTo(0L);
        first.getCacheManager().close();
        assertThat(server.queryNames(all, null)).isEmpty();
    }

    public static class Prices {
        static final AtomicInteger CALLS = new AtomicInteger();

        @Cacheable(cacheNames = "prices", sync = true)
        public KeysTest.Pair price(TimeUnit per, String article) {
            return article.equals("none")
                    ? null
                    : new KeysTest.Pair(article, CALLS.incrementAndGet());
        }

        @CacheEvict("prices")
        public void forget(TimeUnit per, String article) {}
    }

    @EnableCaching
    static class Application {}

    private AnnotationConfigApplicationContext spring(URI uri) {
        CacheManager manager = managers.at(uri, null);
        Managers.untyped(manager, "prices");
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.register(Application.class, Prices.class);
        context.registerBean(JCacheCacheManager.class, () -> new JCacheCacheManager(manager));
        context.refresh();
        return context;
    }

    @Test
    void twoSpringApplicationsShareTheirCachedResults() {
        try (var one = spring(null);
                var other = spring(node.url())) {
            Prices here = one.getBean(Prices.class);
            Prices there = other.getBean(Prices.class);
            KeysTest.Pair first = here.price(TimeUnit.DAYS, "apple");

            assertThat(there.price(TimeUnit.DAYS, "apple")).isEqualTo(first);
            assertThat(here.price(TimeUnit.DAYS, "none")).isNull();
            assertThat(
                            other.getBean(JCacheCacheManager.class)
                                    .getCache("prices")
                                    .get(
                                            new org.springframework.cache.interceptor.SimpleKey(
                                                    TimeUnit.DAYS, "none")))
                    .isNotNull();
            there.forget(TimeUnit.DAYS, "apple");
            assertThat(here.price(TimeUnit.DAYS, "apple")).isNotEqualTo(first);
        }
    }
}
