package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.registry.RegistrySteps;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ann's workflow on node a waits for the signal "order.paid", which users send at node b. */
class SignalRightTest {
    private final RegistrySteps lab =
            new RegistrySteps(1, "mpreg.transport.secured", "true").form("a", "b");

    @AfterEach
    void stop() {
        lab.close();
    }

    private static Caller user(String name) {
        String role =
                Map.of("ada", "admin", "olga", "operator", "vera", "viewer")
                        .getOrDefault(name, "client");
        return new Caller("ws 127.0.0.1:1", name, Set.of("mpreg-" + role), Caller.Origin.REMOTE);
    }

    private RpcClient rpc(String node, String name) {
        return lab.node(node).client(user(name), Codecs.plain(), Runnable::run).rpc();
    }

    private void allow(String rules) {
        lab.pass(3_000);
        for (String rule : rules.isEmpty() ? new String[0] : rules.split(";", -1)) {
            lab.node("a")
                    .access()
                    .put(
                            lab.node("a").gate().permissions(user("ada")),
                            "r" + Math.abs((long) rule.hashCode()),
                            rule);
        }
    }

    private void submit() {
        Object paid = Ref.signal("order.paid");
        lab.await(
                rpc("a", "ann")
                        .submitAsync(
                                RpcRequest.of(Command.of("ship", "mpreg.echo", paid))
                                        .requestId("w")));
    }

    private WorkflowState state() {
        lab.pass(2_000);
        return rpc("a", "ada").status("w").orElseThrow().state();
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    true,  ann,  ''
                    true,  olga, ''
                    true,  bob,  allow cancel on mpreg.echo to user:bob
                    true,  ann,  deny all on order.# to user:ann
                    true,  ann,  allow signal on other to user:ann
                    true,  bob,  allow signal on order.* to user:bob
                    true,  vera, allow signal on order.paid to user:vera
                    true,  bob,  allow signal on order.paid to user:bob; deny cancel on # to user:bob
                    false, bob,  ''
                    false, bob,  allow signal on order.shipped to user:bob
                    false, bob,  allow all on # to user:bob; deny cancel on # to user:bob
                    false, olga, deny cancel on # to user:olga
                    false, ann,  deny cancel on mpreg.echo to user:ann
                    false, bob,  allow signal on order.paid to user:bob; deny all on order.# to user:bob
                    false, ann,  deny signal on order.paid to user:ann
                    false, olga, deny signal on order.paid to user:olga
                    """)
    void aSignalNeedsItsRuleOrTheRightToCancel(boolean allowed, String user, String rules) {
        submit();
        allow(rules);

        if (allowed) {
            assertThat(rpc("b", user).signal("w", "order.paid", 1)).isTrue();
        } else {
            assertThatThrownBy(() -> rpc("b", user).signal("w", "order.paid", 1))
                    .isInstanceOf(MpregAccessException.class)
                    .hasMessageContaining("denied signal on 'order.paid'");
        }

        assertThat(state()).isEqualTo(allowed ? WorkflowState.SUCCEEDED : WorkflowState.WAITING);
    }

    @Test
    void theRuleCoversAnEarlySignalAndItsRepetitionAndNothingElse() {
        allow("allow signal on order.paid to user:vera, user:bob");
        RpcClient vera = rpc("b", "vera");
        RpcClient bob = rpc("b", "bob");
        assertThat(vera.signal("w", "order.paid", 1, "payment")).isFalse();

        submit();

        assertThat(state()).isEqualTo(WorkflowState.SUCCEEDED);
        assertThat(bob.signal("w", "order.paid", 1, "payment")).isTrue();
        assertThatThrownBy(() -> bob.result("w")).isInstanceOf(MpregAccessException.class);
    }
}
