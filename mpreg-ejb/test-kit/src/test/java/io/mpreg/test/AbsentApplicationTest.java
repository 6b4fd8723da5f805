package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.MpregExport;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.Decision;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.system.NodeStores;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The annotations of an application protect its functions after it has stopped. */
@Tag("slow")
class AbsentApplicationTest {

    /** A private function, an exported one, and one by topic. */
    @ApplicationScoped
    public static class Shop {
        @MpregFunction("pay")
        public void pay(int amount) {}

        @MpregFunction("quote")
        @MpregExport
        public void quote(int amount) {}

        @MpregFunction(value = "tax", topics = "placed")
        public void tax(int amount) {}
    }

    private static RpcClient user(LocalNode node, String role) {
        Caller caller = new Caller("ws", role, Set.of("mpreg-" + role), Caller.Origin.REMOTE);
        return node.sessions().detached(caller).client().rpc();
    }

    @Test
    void itsNamesTopicsAndPrivacyStay() {
        GivenKeys keys =
                new GivenKeys(
                        Map.of(
                                "mpreg.transport.secured",
                                "true",
                                "mpreg.client.compatibility",
                                "0.5"));
        try (VirtualPlatform platform = new VirtualPlatform();
                LocalNode node =
                        LocalNode.start(
                                keys.node(),
                                platform.platform(),
                                new NodeStores(new MemoryStore()))) {
            BeanContainer beans = BeanContainer.start(node, platform, keys, Shop.class);
            platform.settle();
            beans.close();
            RpcClient admin = user(node, "admin");
            RpcClient operator = user(node, "operator");
            user(node, "client")
                    .submit(
                            RpcRequest.of(
                                            Command.of("pay", "pay", 1),
                                            Command.of("quote", "quote", 1))
                                    .requestId("w"));
            platform.settle();

            assertThat(operator.decide("w", Decision.arguments("quote", 2))).isTrue();
            platform.settle();
            assertThatThrownBy(() -> operator.decide("w", Decision.arguments("pay", 9999)))
                    .isInstanceOf(MpregAccessException.class)
                    .hasMessageContaining("private");
            assertThatThrownBy(
                            () ->
                                    user(node, "client")
                                            .register(FunctionSpec.named("pay"), call -> 0))
                    .isInstanceOf(MpregAccessException.class);
            assertThatThrownBy(
                            () ->
                                    admin.register(
                                            FunctionSpec.named("tax").topics("mine"), call -> 0))
                    .hasMessageContaining("collects [placed]");
        }
    }
}
