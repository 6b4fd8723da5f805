package io.mpreg.engine.issues;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.rpc.RpcFixture;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** After a fail-over, a result is cached for the version that computed it. */
class CachedResultAfterFailOverTest {

    private final RpcFixture fixture = RpcFixture.caching(1);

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
