package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.cluster.FixedStanding;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A request is unknown only when every node that could have it has said so. */
class RequestOfAnAbsentNodeTest {
    private static final RpcRequest REQUEST = RpcRequest.of(Command.of("x", "f"));

    private final SimulatedNodes nodes = new SimulatedNodes(1, Path.of("unused")).inMemory();

    @BeforeEach
    void start() {
        nodes.start("a", "b", "c");
        rpc("b").register(FunctionSpec.named("f"), call -> 1);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private RpcClient rpc(String node) {
        return nodes.client(node).rpc();
    }

    private String finish(String node, RpcRequest request) {
        String id = nodes.await(rpc(node).submitAsync(request));
        nodes.advance(Duration.ofMillis(100));
        return id;
    }

    private void standingOfC(boolean current) {
        FixedStanding.install(nodes.node("c").cluster().orElseThrow(), current, "a", "b", "c");
    }

    private void killA() {
        nodes.kill("a");
        nodes.advance(SimulatedNetwork.DETECTION);
        standingOfC(true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void resultAndCancelNameTheNodeThatIsAway(boolean chosen) {
        String id = finish("a", chosen ? REQUEST.requestId("pay") : REQUEST);
        killA();

        assertThatThrownBy(() -> rpc("c").result(id))
                .isInstanceOf(MpregUnavailableException.class)
                .hasMessageContaining("node 'a'");
        assertThatThrownBy(() -> rpc("c").cancel(id)).hasMessageContaining("node 'a'");
    }

    @Test
    void resultNamesAMemberThatDoesNotAnswer() {
        String id = finish("a", REQUEST);
        nodes.network().pause("a");

        assertThatThrownBy(() -> rpc("c").result(id))
                .isInstanceOf(MpregUnavailableException.class)
                .hasMessageContaining("node 'a'");
    }

    @Test
    void theRequestsOfPresentNodesAreAnswered() {
        String chosen = finish("b", REQUEST.requestId("pay"));
        String transientId = nodes.await(rpc("b").executeAsync(REQUEST)).requestId();
        killA();

        assertThat(rpc("c").result(chosen)).isPresent();
        assertThat(rpc("c").result(transientId)).isEmpty();
        assertThat(rpc("c").cancel(transientId)).isFalse();
    }

    @Test
    void aNodeThatIsNotCurrentFindsRequestsButDeniesNone() {
        String id = finish("a", REQUEST);
        standingOfC(false);

        assertThat(rpc("c").result(id)).isPresent();
        assertThatThrownBy(() -> rpc("c").result("unknown"))
                .isInstanceOf(MpregUnavailableException.class);
    }
}
