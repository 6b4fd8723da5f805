package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregAccessException;
import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.rpc.RpcRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests as other nodes see them. */
class RemoteRequestsTest extends ClusterFixture {
    private static final FunctionSpec F = FunctionSpec.named("f");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aThirdNodeWatchesAndCancels(boolean chosen) {
        hold("b", F);
        var result = begin("a", chosen ? request().requestId("my:id") : request());
        RpcContext call = held.get(0).context();
        assertThat(call.requestId()).endsWith(chosen ? "my:id" : "-a");
        call.progress(12.5, "counting");
        pass(5);
        assertThat(rpc("c").progress(call.idempotencyKey()).orElseThrow())
                .extracting(CommandProgress::percent, CommandProgress::step, CommandProgress::node)
                .containsExactly(12.5, "counting", "b");
        assertThat(rpc("c").active())
                .extracting(CommandProgress::requestId)
                .containsExactly(call.requestId());
        assertThat(rpc("c").cancel(call.requestId())).isTrue();
        assertThat(outcome(result)).isEqualTo("MPREG-1005");
        pass(5);
        assertThat(call.isCancelled()).isTrue();
        assertThat(rpc("c").cancel(call.requestId())).isFalse();
        assertThat(rpc("c").progress("none")).isEmpty();
    }

    @Test
    void aSilentNodeIsNamedByCancelAndLeftOutOfLists() {
        hold("b", F);
        begin("a", request());
        nodes.network().pause("c");
        assertThatThrownBy(() -> rpc("b").cancel("unknown")).hasMessageContaining("node 'c'");
        nodes.network().pause("a");
        assertThat(rpc("b").active()).isEmpty();
    }

    @Test
    void requestsBelongToTheirUserOnEveryNode() {
        hold("b", F);
        String id = nodes.await(rpc("a", "ann").submitAsync(request()));
        pass(20);
        assertThatThrownBy(() -> rpc("c", "bob").cancel(id))
                .isInstanceOf(MpregAccessException.class);
        assertThat(rpc("c", "bob").progress(id + ":x")).isEmpty();
        assertThat(rpc("c", "ann").cancel(id)).isTrue();
        pass(20);
        assertThatThrownBy(() -> rpc("c", "bob").result(id))
                .isInstanceOf(MpregAccessException.class);
        assertThat(rpc("c", "ann").result(id)).isPresent();
    }

    @Test
    void aDurableRequestOutlivesItsProvidersNode() {
        hold("b", F);
        String id = nodes.await(rpc("a").submitAsync(request()));
        pass(20);
        nodes.kill("b");
        pass(4000);
        assertThat(rpc("c").result(id)).isEmpty();
        assertThat(rpc("a").result(id)).isEmpty();
        nodes.start("b");
        rpc("b").register(F, RpcContext::idempotencyKey);
        pass(10_000);
        assertThat(rpc("c").result(id).orElseThrow().result("x").as(String.class))
                .isEqualTo(held.get(0).context().idempotencyKey());
    }

    @Test
    void aDurableRequestThatIsRepeatedAtAnotherNodeRunsOnce() {
        hold("a", F);
        hold("b", F);
        RpcRequest request = request(1).requestId("pay").delivery(Guarantee.AT_LEAST_ONCE);
        var first = begin("a", request);
        var second = begin("b", request);
        assertThat(nodes.await(rpc("b").submitAsync(request))).isEqualTo("pay");
        assertThatThrownBy(() -> nodes.await(rpc("b").submitAsync(request(2).requestId("pay"))))
                .hasMessageContaining("another workflow");
        assertThatThrownBy(() -> nodes.await(begin("b", request.timeout(Duration.ofSeconds(1)))))
                .hasMessageContaining("node 'a' has it; it continues");
        held.get(0).result().complete("paid");
        assertThat(List.of(outcome(first), outcome(second), outcome(begin("b", request))))
                .containsOnly("paid");
        assertThat(held).hasSize(1);
    }
}
