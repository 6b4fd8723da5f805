package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.MpregInvalidate;
import io.mpreg.api.cache.MpregRegion;
import io.mpreg.api.carrier.MpregCarrier;
import io.mpreg.api.carrier.MpregShared;
import io.mpreg.api.lock.LockInfo;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Carried values in the keys of cached results and in the names of locks. */
class CarriedKeysTest extends TenantFixture {

    @ApplicationScoped
    @MpregRegion(name = "fresh", refreshAfter = "10s")
    static class Prices {
        @Inject Tenant tenant;
        @Inject MpregClient mpreg;

        @MpregCached(region = "prices", key = "{carried.tenant}.{0}")
        String price(String article) {
            tenant.note("price");
            return article + " of " + tenant.id().orElse("nobody");
        }

        @MpregCached(region = "fresh", key = "{carried.tenant}")
        String fresh() {
            return price("fresh");
        }

        @MpregInvalidate(region = "prices", key = "{carried.tenant}.{0}")
        CompletionStage<?> change(String article, CompletableFuture<?> done) {
            return done;
        }

        @MpregCached(region = "rates")
        @MpregShared
        String rate(String currency) {
            tenant.note("rate");
            return currency;
        }

        @MpregFunction(value = "quote", cacheFor = "1h")
        String quote(String article) {
            return price(article);
        }

        @MpregLocked("books.{carried.tenant}")
        List<String> heldLocks() {
            return mpreg.locks().list().stream().map(LockInfo::lock).toList();
        }
    }

    private Prices prices() {
        return cluster.beans(Prices.class).getFirst();
    }

    private <T> T ask(@Nullable String tenant, Supplier<T> question) {
        List<T> answer = new ArrayList<>();
        as(tenant, mpreg -> answer.add(question.get()));
        return answer.getFirst();
    }

    @Test
    void eachTenantHasItsOwnResultUnlessTheMethodIsShared() {
        start(1, RequiredTenant.class, Prices.class);

        for (String tenant : List.of("acme", "acme.tea", "acme", "acme.tea")) {
            assertThat(ask(tenant, () -> prices().price("tea"))).isEqualTo("tea of " + tenant);
            ask(tenant, () -> prices().rate("EUR"));
        }

        assertThat(SEEN).containsExactly("price as acme", "rate as acme", "price as acme.tea");
    }

    @Test
    void anInvalidationThatEndsOnAnotherThreadHitsItsCallersEntry() {
        start(1, RequiredTenant.class, Prices.class);
        List<String> tenants = List.of("acme", "globex");
        tenants.forEach(tenant -> ask(tenant, () -> prices().price("tea")));
        CompletableFuture<String> done = new CompletableFuture<>();
        ask("acme", () -> prices().change("tea", done));
        SEEN.clear();

        as("globex", mpreg -> done.complete("changed"));
        tenants.forEach(tenant -> ask(tenant, () -> prices().price("tea")));

        assertThat(SEEN).containsExactly("price as acme");
    }

    @Test
    void aRefreshInTheBackgroundRunsWithTheValuesOfItsKey() {
        start(1, RequiredTenant.class, Prices.class);
        ask("acme", prices()::fresh);
        pass(15);

        ask("acme", prices()::fresh);

        assertThat(SEEN).containsExactly("price as acme", "price as acme");
        assertThat(ask("acme", prices()::fresh)).isEqualTo("fresh of acme");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theNodeKeepsTheResultsOfAFunctionApart(int nodes) {
        start(nodes, RequiredTenant.class, Prices.class);
        RpcRequest request = RpcRequest.of(Command.of("q", "quote", "tea")).cacheable(true);
        MpregClient mpreg = desk().withoutRequest();

        for (String tenant : List.of("acme", "globex", "acme", "globex")) {
            assertThat(ask(tenant, () -> mpreg.rpc().execute(request).result("q").as(String.class)))
                    .isEqualTo("tea of " + tenant);
        }

        assertThat(SEEN).hasSizeLessThanOrEqualTo(nodes == 1 ? 2 : 4);
        assertThat(outsider().rpc().execute(request).succeeded()).isFalse();
    }

    @Test
    void aMethodWhoseKeyLacksARequiredValueIsNotCalled() {
        start(1, RequiredTenant.class, Prices.class);

        for (Supplier<?> call :
                List.<Supplier<?>>of(
                        () -> prices().price("tea"),
                        () -> prices().change("tea", new CompletableFuture<>()),
                        prices()::heldLocks)) {
            assertThatThrownBy(() -> ask(null, call))
                    .hasMessageStartingWith("carried.tenant: the method is not called");
        }
        assertThat(SEEN).isEmpty();
    }

    @Test
    void theNameOfALockCanHaveAValue() {
        start(1, RequiredTenant.class, Prices.class);

        assertThat(ask("acme", prices()::heldLocks)).containsExactly("books.acme");
    }

    @ApplicationScoped
    static class Directory {
        @MpregCached(region = "hosts")
        @MpregShared
        String idOf(String host) {
            return host.split("\\.", -1)[0];
        }
    }

    @ApplicationScoped
    @MpregCarrier(value = "tenant", required = true)
    static class ByHost extends OfTenant {
        @Inject Directory directory;

        @Override
        public Optional<String> capture() {
            return tenant.id().map(directory::idOf);
        }
    }

    @Test
    void aCarrierMayUseACachedMethod() {
        start(1, ByHost.class, Directory.class, CarriedMessagesTest.Inbox.class);

        as("acme.example", mpreg -> mpreg.queues().send("inbox", "x"));

        assertThat(SEEN).containsExactly("x as acme");
    }

    @ApplicationScoped
    static class Careless {
        @MpregCached(region = "prices")
        String price(String article) {
            return article;
        }

        @MpregInvalidate(region = "prices", key = "{0}", tag = "{carried.tenat}")
        void change(String article) {}
    }

    @Test
    void aKeyWithoutARequiredValueOrWithAnUnknownOneFailsTheDeployment() {
        assertThatThrownBy(() -> start(1, RequiredTenant.class, Careless.class))
                .hasStackTraceContaining("Careless.price(String): the key lacks {carried.tenant}")
                .hasStackTraceContaining("Careless.change(String): the key lacks {carried.tenant}")
                .hasStackTraceContaining("{carried.tenat} needs a bean with @MpregCarrier");
    }

    @ApplicationScoped
    static class Older {
        @MpregCached(region = "older", key = "{carried.tenant}")
        String of(Map<String, String> carried) {
            return carried.get("tenant");
        }
    }

    @Test
    void aParameterOfThatNameKeepsItsMeaning() {
        start(1, Older.class);

        cluster.beans(Older.class).getFirst().of(Map.of("tenant", "given"));

        assertThat(outsider().cache("older").get("given")).isPresent();
    }
}
