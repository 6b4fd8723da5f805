package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionInfo;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcPlan;
import io.mpreg.api.rpc.RpcRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The functions that each node knows, and conflicts between nodes. */
class FunctionCatalogTest extends ClusterFixture {
    private static final FunctionSpec F = FunctionSpec.named("f");

    @Test
    void listsAndExplanationsFollowAllNodes() {
        FunctionSpec spec =
                F.description("d").tags("t").parameter("z", "1").parameter("a", "2").result("r");
        Registration first = serve("b", spec);
        serve("c", spec);
        nodes.start("d");
        assertThat(rpc("d").functions("#")).isEqualTo(rpc("b").functions("#"));
        assertThat(rpc("a").functions("f"))
                .flatExtracting(FunctionInfo::nodes)
                .containsExactly("b", "c");
        assertThat(
                        rpc("a").explain(RpcRequest.of(Command.of("x", "f").resources("node:c")))
                                .candidates()
                                .get("x"))
                .extracting(RpcPlan.Candidate::node, RpcPlan.Candidate::fits)
                .containsExactlyInAnyOrder(tuple("b", false), tuple("c", true));
        assertThat(nodes.client("a").explain("f", RouteKind.RPC).receivers())
                .extracting(receiver -> receiver.node())
                .containsExactlyInAnyOrder("b", "c");
        first.close();
        nodes.stop("c");
        pass(100);
        assertThat(rpc("a").functions("f")).isEmpty();
        assertThat(call("a")).isEqualTo("MPREG-1001");
    }

    @Test
    void namesIdsAndOwnersHoldAcrossNodes() {
        rpc("a", "ann").register(F.functionId("one"), call -> 1);
        assertThatThrownBy(() -> serve("b", F.functionId("two")))
                .hasMessageContaining("with the id 'one'");
        assertThatThrownBy(() -> serve("b", FunctionSpec.named("g").functionId("one")))
                .hasMessageContaining("with the name 'f'");
        assertThatThrownBy(() -> rpc("b", "bob").register(F.functionId("one"), call -> 2))
                .isInstanceOf(MpregAccessException.class);
        rpc("b", "ann").register(F.functionId("one"), call -> 3);
        assertThat(call("b")).isEqualTo("3");
    }

    @ParameterizedTest
    @CsvSource({"ann,other", "bob,f"})
    void afterACutTheOlderClaimHoldsTheName(String user, String id) {
        nodes.network().isolate("a");
        pass(4000);
        Registration older = rpc("b", "ann").register(F, call -> "older");
        pass(10);
        rpc("a", user).register(F.functionId(id).version("9"), call -> "younger");
        nodes.network().heal();
        pass(4000);
        for (String node : List.of("a", "b", "c")) {
            assertThat(call(node)).isEqualTo("older");
            assertThat(rpc(node).functions("f")).hasSize(1);
            assertThat(rpc(node).explain(request()).candidates().get("x").get(0).reason())
                    .contains("earlier");
        }
        assertThatThrownBy(() -> rpc("a", user).register(F.functionId(id), call -> 0))
                .isInstanceOf(MpregException.class);
        Registration successor = rpc("c", "ann").register(F, call -> "successor");
        older.close();
        pass(20);
        assertThat(call("a")).isEqualTo("successor");
        successor.close();
        pass(20);
        assertThat(call("c")).isEqualTo("younger");
    }
}
