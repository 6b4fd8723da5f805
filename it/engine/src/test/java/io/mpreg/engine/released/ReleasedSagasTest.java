package io.mpreg.engine.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.wire.Fields;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The workflows of {@link SagaRecorder} go on, from the folders and from the backup. Never
 * regenerate an archive.
 */
@ParameterizedClass
@ValueSource(strings = {"0.5.0/sagas-node", "0.5.0/sagas-cluster"})
@Tag("slow")
class ReleasedSagasTest extends OpenedArchive {
    private final List<String> calls = new CopyOnWriteArrayList<>();

    ReleasedSagasTest(String name) {
        super(name);
    }

    @Test
    void theFoldersHaveEveryState() throws IOException {
        open(SOON);

        // Its start is stored without an outcome.
        assertThat(status("running").step("pay").call().inDoubt()).isTrue();
        expectStates();
    }

    @Test
    void theBackupHasEveryState() throws IOException {
        restore(SOON);
        expectStates();
    }

    private void expectStates() {
        RpcClient rpc = DataRecorder.newest(nodes, "a", "shop").rpc();
        SagaRecorder.provide(
                nodes,
                call -> {
                    String first = call.args().get(0).as(String.class);
                    calls.add(call.requestId() + " " + call.function() + " " + first);
                    return first;
                });
        for (int number = 0; number < SagaRecorder.FINISHED; number++) {
            assertThat(result("finished-" + number).result("r")).hasToString("" + (number + 1));
        }
        assertThat(workflow("declined").text("cause")).isEqualTo("DECLINED");
        assertThat(workflow("stuck").text("trouble")).contains("step 'pay'", "a bug");

        // Without its id, a second signal would be refused.
        assertThat(nodes.call(() -> rpc.signal("stuck", "approved", "yes", "s1"))).isTrue();
        nodes.run(() -> rpc.signal("edited", "approved", "yes"));
        RpcClient bob = DataRecorder.user(nodes, "a", "bob").rpc();
        for (String id : List.of("judged", "edited")) {
            nodes.run(() -> bob.signal(id, "packed", "box"));
            assertThat(result(id).state()).isEqualTo(WorkflowState.SUCCEEDED);
        }

        assertThat(calls)
                .containsExactlyInAnyOrder(
                        "judged ship by hand", "edited pay new", "edited ship new");
    }

    private Fields workflow(String id) {
        return rest("GET", "/workflows/" + id, new byte[0]);
    }

    private WorkflowStatus status(String id) {
        return nodes.call(() -> ann.rpc().status(id)).orElseThrow();
    }
}
