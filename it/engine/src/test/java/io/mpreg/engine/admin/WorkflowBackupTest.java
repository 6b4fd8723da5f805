package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.gate.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sagas that have charged, and wait for an event before they ship. */
class WorkflowBackupTest extends BackupFixture {
    private final List<String> calls = new ArrayList<>();

    private RpcClient rpc(String node) {
        return nodes.client(node).rpc();
    }

    private void provide() {
        for (String function : List.of("charge", "ship")) {
            rpc(at).register(
                            FunctionSpec.named(function),
                            call -> calls.add(function + " " + call.arg(0, String.class)));
        }
        pass(200);
    }

    private void submit(String node, String id) {
        nodes.await(
                rpc(node)
                        .submitAsync(
                                RpcRequest.of(
                                                Command.of("charge", "charge", id),
                                                Command.of(
                                                        "ship",
                                                        "ship",
                                                        id,
                                                        Ref.event("packed." + id)
                                                                .within(Duration.ofHours(1))))
                                        .requestId(id)));
    }

    private void pack(String id) {
        nodes.await(
                nodes.client(at)
                        .topics()
                        .publishAsync(
                                Publication.on("packed." + id)
                                        .payload(1)
                                        .guarantee(Guarantee.AT_LEAST_ONCE)));
        pass(2_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void theyGoOnWhereTheyWereAndOnlyOnce(String replicas) {
        keys.put("mpreg.queue.replicas", replicas);
        begin("a", "b", "c");
        provide();
        List.of("a", "b", "c").forEach(node -> submit(node, node));
        pack("c");
        send(200, "GET /backup");
        calls.clear();

        wipe("x", "y", "z");
        provide();
        for (String node : List.of("x", "y")) {
            at = node;
            RestObject restored = restore("{}");
            assertThat(restored.text("phase")).as("%s", restored).isEqualTo("DONE");
            assertThat(restored.toString()).contains("2 open workflows", "leftOut=[]");
        }
        List.of("a", "b", "c").forEach(this::pack);

        assertThat(calls).containsExactly("ship a", "ship b");
        assertThat(List.of("a", "b", "c"))
                .allMatch(
                        id ->
                                nodes.blocking(() -> rpc("z").result(id)).orElseThrow().state()
                                        == WorkflowState.SUCCEEDED);
    }

    @Test
    void anArchivedIdRunsOnceAfterARestore() {
        keys.put("mpreg.rpc.durable-results", "1");
        begin("a");
        provide();
        for (String id : List.of("old", "new")) {
            submit("a", id);
            pack(id);
        }
        send(200, "GET /backup");
        calls.clear();
        wipe("x");
        provide();

        assertThat(restore("{}").text("phase")).isEqualTo("DONE");
        submit("x", "old");
        pass(1_000);

        assertThat(calls).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"charge", "packed.#"})
    void aRuleKeepsThemOutOfAnOperatorsBackup(String hidden) {
        keys.put("mpreg.transport.secured", "true");
        begin("a");
        submit("a", "one");
        Caller admin = user("ada", "mpreg-admin");
        nodes.node(at)
                .access()
                .put(
                        nodes.node(at).gate().permissions(admin),
                        "hide",
                        "deny all on " + hidden + " to everyone except role:admin");
        send(200, "GET /backup");

        caller = admin;
        assertThat(send(200, "POST /restores @").toString())
                .contains("1 workflows that this user may not see");
    }
}
