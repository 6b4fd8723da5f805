package io.mpreg.api.cdi.joining;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.MpregInvalidate;
import jakarta.inject.Singleton;
import jakarta.transaction.Status;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No cached value outlives a transaction that has not committed. */
class CacheInTransactionTest extends TransactionFixture {

    @Singleton
    static class Prices {
        int price = 10;
        int reads;

        @MpregCached(region = "prices", key = "{article}")
        public int read(String article) {
            reads++;
            return price;
        }

        @MpregCached(region = "prices", key = "{article}")
        public CompletionStage<Integer> readLater(String article) {
            reads++;
            return CompletableFuture.completedFuture(price);
        }

        @MpregCached(region = "prices", key = "history")
        public List<Integer> history() {
            return new ArrayList<>(List.of(price));
        }

        @Transactional
        @MpregCached(region = "prices", key = "quote")
        public int quote(Runnable work) {
            work.run();
            return price;
        }

        @MpregInvalidate(region = "prices", key = "{article}")
        public void change(String article, int to) {
            price = to;
        }
    }

    private Injected injected;

    private Prices prices(Map<String, String> settings) {
        injected = start(settings, Prices.class);
        return container.select(Prices.class).get();
    }

    private Map<String, Payload> cached() {
        return node.caches.get("prices").entries;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aValueReadAfterAChangeThatRollsBackIsNeverCached(boolean join) throws Exception {
        Prices prices = prices(join ? JOIN : Map.of());
        server.transaction.begin();
        prices.change("apple", 1);
        assertThat(prices.read("apple")).isOne();
        assertThat(prices.readLater("pear").toCompletableFuture()).isCompletedWithValue(1);
        assertThat(injected.prices.getOrLoad("plum", key -> 1)).isOne();
        assertThat(cached()).isEmpty();
        server.transaction.rollback();

        assertThat(cached()).isEmpty();
    }

    @Test
    void aLoadedValueServesItsTransactionAndIsCachedWithTheCommit() throws Exception {
        Prices prices = prices(JOIN);
        committed(
                () -> {
                    assertThat(List.of(prices.read("apple"), prices.read("apple")))
                            .containsOnly(10);
                    prices.history().add(99);
                });

        assertThat(prices.read("apple")).isEqualTo(10);
        assertThat(prices.reads).isOne();
        assertThat(prices.history()).containsExactly(10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anInvalidationVoidsWhatTheTransactionHasLoaded(boolean join) throws Exception {
        Prices prices = prices(join ? JOIN : Map.of());
        committed(
                () -> {
                    prices.read("apple");
                    prices.change("apple", 2);
                    assertThat(prices.read("apple")).isEqualTo(2);
                    prices.change("apple", 3);
                });

        assertThat(cached()).isEmpty();
    }

    @Test
    void twoMethodsOfOneKeyKeepTheirOwnResultsInATransaction() throws Exception {
        Prices prices = prices(JOIN);
        committed(
                () -> {
                    assertThat(prices.read("apple")).isEqualTo(10);
                    prices.price = 2;
                    assertThat(prices.readLater("apple").toCompletableFuture())
                            .isCompletedWithValue(2);
                    assertThat(prices.read("apple")).isEqualTo(10);
                });
    }

    @Test
    void aMethodWhoseOwnTransactionRollsBackSilentlyCachesNothing() {
        Prices prices = prices(JOIN);
        assertThat(prices.quote(server::setRollbackOnly)).isEqualTo(10);
        assertThat(cached()).isEmpty();

        prices.quote(() -> {});
        assertThat(cached()).containsOnlyKeys("quote");
    }

    @Test
    void aTransactionThatCannotCommitCachesNothing() throws Exception {
        Prices prices = prices(JOIN);
        server.transaction.begin();
        server.transaction.setRollbackOnly();
        assertThat(prices.read("apple")).isEqualTo(10);
        injected.prices.put("pear", 1);
        server.transaction.rollback();

        assertThat(cached()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {Status.STATUS_ROLLEDBACK, Status.STATUS_UNKNOWN})
    void aValueThatWasPutIsVisibleAtOnceAndGoesWithoutACommit(int status) throws Exception {
        prices(JOIN);
        injected.prices.put("older", 1);
        server.transaction.begin();
        injected.prices.put("apple", 2);
        injected.prices.putAll(Map.of("pear", 2));
        assertThat(injected.prices.putIfAbsent("older", 2)).isFalse();
        injected.pricesAtOnce.put("ignoring", 2);
        assertThat(cached()).containsKeys("apple", "pear");
        server.end(status);

        assertThat(cached()).containsOnlyKeys("older", "ignoring");
    }

    @Test
    void aRollbackSparesALockThatAnotherHasTakenSinceItsRelease() throws Exception {
        prices(JOIN);
        server.transaction.begin();
        injected.prices.putIfAbsent("lock", 1);
        injected.prices.remove("lock");
        injected.pricesAtOnce.put("lock", 2);
        server.transaction.rollback();

        assertThat(cached()).containsOnlyKeys("lock");
    }

    @Test
    void aValueThatWasPutStaysWithTheCommit() throws Exception {
        prices(JOIN);
        committed(() -> injected.prices.put("apple", 2));

        assertThat(cached()).containsOnlyKeys("apple");
    }

    @Test
    void aTransactionHoldsABoundedNumberOfValues() throws Exception {
        Prices prices = prices(JOIN);
        committed(
                () -> {
                    for (int i = 0; i < 1100; i++) {
                        assertThat(prices.read("a" + i)).isEqualTo(10);
                    }
                });

        assertThat(cached()).hasSize(1000);
    }

    @Test
    void anEntryThatCannotBeReadIsAMiss() {
        Prices prices = prices(Map.of());
        prices.read("plum");
        cached().put("apple", Payload.json("{\"gross\":1}"));
        cached().put("pear", Payload.json("{\"gross\":1}"));

        assertThat(prices.read("apple")).isEqualTo(10);
        assertThat(prices.readLater("pear").toCompletableFuture()).isCompletedWithValue(10);
        assertThat(cached().values()).containsOnly(Payload.json("10"));
        assertThat(log).filteredOn(line -> line.contains("cannot be read")).hasSize(1);
    }
}
