package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.rpc.Cacheability;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.cache.CacheEngine;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.rpc.spi.ResultCache;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.system.CachedResults;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Results of cacheable functions are reused until they expire or are invalidated. */
class CachedResultTest {

    private CacheEngine cache;
    private final RpcFixture fixture = new RpcFixture(1, RpcSettings.defaults(), this::startCache);
    private final CacheClient results = cache.client(fixture.context("app"), Cacheability.REGION);
    private final CacheClient prices = cache.client(fixture.context("app"), "prices");
    private long runs;

    private ResultCache startCache(RpcFixture node) {
        cache =
                new CacheEngine(
                        CacheSettings.defaults(),
                        RpcFixture.NODE,
                        new Platform(node.time, node.time, node.scheduler, Thread::new),
                        node.ulids,
                        node.router,
                        Monitor.OFF,
                        Optional.empty(),
                        MemoryBudget.unlimited());
        return new CachedResults(cache, node.context("node"));
    }

    @BeforeEach
    void register() {
        FunctionSpec spec =
                FunctionSpec.named("total")
                        .cacheable(
                                new Cacheability(
                                        Duration.ofMinutes(1),
                                        Set.of("totals"),
                                        Set.of("prices:vat")));
        fixture.client.register(spec, this::total);
        fixture.client.register(FunctionSpec.named("other"), this::total);
    }

    private Object total(RpcContext context) {
        return ++runs;
    }

    private Object call(String function, boolean content, Object... args) {
        RpcRequest request = RpcRequest.of(Command.of("a", function, args)).cacheable(content);
        RpcResult result = fixture.run(request);
        return result.result("a").as(Long.class);
    }

    @Test
    void requestAndFunctionMustBothAllowCaching() {
        assertThat(call("total", false, 1)).isEqualTo(1L);
        assertThat(call("total", true, 1)).isEqualTo(2L);
        assertThat(call("total", true, 1)).isEqualTo(2L);
        assertThat(call("total", false, 1)).isEqualTo(3L);
        assertThat(call("other", true, 1)).isEqualTo(4L);
        assertThat(call("other", true, 1)).isEqualTo(5L);
        assertThat(call("total", true, 2)).isEqualTo(6L);
    }

    @Test
    void resultsExpireAndCanBeInvalidated() {
        assertThat(call("total", true)).isEqualTo(1L);
        fixture.advance(Duration.ofMinutes(2));
        assertThat(call("total", true)).isEqualTo(2L);
        assertThat(results.invalidateTag("totals")).isEqualTo(1);
        assertThat(call("total", true)).isEqualTo(3L);
        assertThat(results.invalidatePattern("total.#")).isEqualTo(1);
        assertThat(call("total", true)).isEqualTo(4L);
        prices.put("vat", 20);
        prices.invalidate("vat");
        assertThat(call("total", true)).isEqualTo(5L);
    }

    @Test
    void aResultInvalidatedInFlightIsNotCached() {
        CompletableFuture<Object> value = new CompletableFuture<>();
        fixture.client.register(
                FunctionSpec.named("slow")
                        .cacheable(
                                new Cacheability(
                                        Duration.ofMinutes(1), Set.of("totals"), Set.of())),
                call -> ++runs == 1 ? value : runs);
        CompletableFuture<RpcResult> running =
                fixture.start(RpcRequest.of(Command.of("a", "slow")).cacheable(true));
        results.invalidateTag("totals");
        value.complete(1);
        fixture.scheduler.drain();
        assertThat(running.join().result("a").as(Long.class)).isEqualTo(1L);
        assertThat(call("slow", true)).isEqualTo(2L);
    }

    @Test
    void oneVersionNeverAnswersWithTheResultOfAnother() {
        FunctionSpec spec =
                FunctionSpec.named("f").idempotent(true).cacheable(Duration.ofMinutes(1));
        AtomicInteger attempts = new AtomicInteger();
        fixture.client.register(spec.version("1"), call -> 1);
        fixture.client.register(
                spec.version("2"),
                call -> {
                    if (attempts.incrementAndGet() == 1) {
                        throw MpregException.of(ErrorCode.PROVIDER_UNREACHABLE, "gone");
                    }
                    return 2;
                });
        Command command = Command.of("a", "f");
        assertThat(fixture.run(RpcRequest.of(command).cacheable(true)).result("a"))
                .hasToString("1");
        assertThat(fixture.run(RpcRequest.of(command.version("2")).cacheable(true)).result("a"))
                .hasToString("2");
    }
}
