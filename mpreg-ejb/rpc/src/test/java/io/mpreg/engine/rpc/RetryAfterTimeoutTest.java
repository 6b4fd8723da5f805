package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A cancelled {@code mpreg.sleep} must not block its idempotency key. */
class RetryAfterTimeoutTest {

    @Test
    void theSameRequestRunsAgain() {
        RpcFixture fixture = new RpcFixture(1);
        RpcRequest request = RpcRequest.of(Command.of("a", "mpreg.sleep", 2000)).requestId("r");
        CompletableFuture<RpcResult> first = fixture.start(request.timeout(Duration.ofSeconds(1)));
        fixture.advance(Duration.ofSeconds(1));
        assertThat(first).isDone();
        CompletableFuture<RpcResult> second = fixture.start(request);
        fixture.advance(Duration.ofSeconds(2));
        assertThat(second).isDone();
        assertThat(second.join().result("a")).hasToString("2000");
    }
}
