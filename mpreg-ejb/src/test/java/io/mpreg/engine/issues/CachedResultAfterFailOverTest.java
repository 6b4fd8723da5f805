package io.mpreg.engine.issues;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.cache.CacheEngine;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.rpc.RpcFixture;
import io.mpreg.engine.system.CachedResults;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** After a fail-over, a result is cached for the version that computed it. */
class CachedResultAfterFailOverTest {

    private final RpcFixture fixture = new RpcFixture(1);
    private final CacheEngine cache =
            new CacheEngine(
                    CacheSettings.defaults(),
                    RpcFixture.NODE,
                    new Platform(fixture.time, fixture.time, Runnable::run, Thread::new),
                    fixture.ulids,
                    fixture.router,
                    Monitor.OFF);

    @Test
    void oneVersionNeverAnswersWithTheResultOfAnother() {
        fixture.engine.keepResultsIn(new CachedResults(cache, fixture.context("node")));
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
