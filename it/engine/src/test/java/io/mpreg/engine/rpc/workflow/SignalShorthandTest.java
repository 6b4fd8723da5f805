package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.MpregClient;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.Signal;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.engine.node.ThreadedNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An object with the field {@code $signal} stays data for the programs of 0.3.0. */
@Tag("slow")
class SignalShorthandTest {
    private static final Map<String, String> DATA = Map.of("$signal", "TERM");
    private static final RpcRequest ECHO =
            RpcRequest.of(Command.of("x", "mpreg.echo", Map.of("PLACE", "TERM")));

    /** Sends the object without a quote, as clients of 0.3.0 do. */
    private static String unquoted(String frame) {
        return frame.replace("PLACE", "$signal");
    }

    @Test
    void itIsDataInACall(@TempDir Path data) {
        try (ThreadedNode node = ThreadedNode.withClients(data);
                RemoteMpregClient client = node.client(SignalShorthandTest::unquoted)) {
            assertThat(client.rpc().execute(ECHO).result("x").as(Object.class)).isEqualTo(DATA);
        }
    }

    @Test
    void itIsDataInTheWorkflowOfAClientWithoutSignals(@TempDir Path data) {
        try (ThreadedNode node = ThreadedNode.withClients(data);
                RemoteMpregClient client =
                        node.client(frame -> unquoted(frame).replace("\"signals\",", ""))) {
            assertThat(result(client, client.rpc().submit(ECHO))).isEqualTo(DATA);
        }
    }

    @Test
    void itIsDataInTheWorkflowOfAJavaProgram(@TempDir Path data) {
        try (ThreadedNode node = ThreadedNode.withClients(data)) {
            for (MpregClient client : List.of(node.direct, node.bridged)) {
                String id = client.rpc().submit(RpcRequest.of(Command.of("x", "mpreg.echo", DATA)));
                assertThat(result(client, id)).isEqualTo(DATA);
            }
        }
    }

    @Test
    void itIsASignalInOtherWorkflows(@TempDir Path data) {
        try (ThreadedNode node = ThreadedNode.withClients(data);
                RemoteMpregClient client = node.client(SignalShorthandTest::unquoted)) {
            String id = client.rpc().submit(ECHO);
            client.workflows().signal(id, Signal.of("TERM", String.class), "stop");
            assertThat(result(client, id)).isEqualTo("stop");
        }
    }

    private static Object result(MpregClient client, String id) {
        return await().until(() -> client.rpc().result(id), Optional::isPresent)
                .orElseThrow()
                .result("x")
                .as(Object.class);
    }
}
