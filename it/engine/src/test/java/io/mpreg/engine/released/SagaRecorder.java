package io.mpreg.engine.released;

import static io.mpreg.engine.released.DataRecorder.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.Retry;
import io.mpreg.engine.node.Archives;
import io.mpreg.engine.node.NodesOnFiles;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The part of {@link DataRecorder} that records workflows of edition 0.5: one that is stuck, one
 * with an edit, one with a verdict, one with a running step, a declined one, a signal with an id,
 * archived results, and a rule for signals.
 */
final class SagaRecorder {
    /** The number of finished workflows, most of which are beyond the listed results. */
    static final int FINISHED = 12;

    private static final List<String> STEPS = List.of("reserve", "release", "pay", "ship");

    private SagaRecorder() {}

    static void record(List<String> ids, Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.secured(data, START)) {
            nodes.set("mpreg.rpc.durable-results", "4");
            DataRecorder.start(nodes, ids);
            nodes.idle(Duration.ofSeconds(10));
            RpcClient rpc = DataRecorder.newest(nodes, "a", "shop").rpc();
            provide(nodes, SagaRecorder::answer);
            for (int number = 0; number < FINISHED; number++) {
                Command step = Command.of("r", "mpreg.add", number, 1);
                String id = "finished-" + number;
                nodes.run(() -> rpc.submit(RpcRequest.of(step).requestId(id).kind("sums")));
            }
            Map.of(
                            "stuck", "bad",
                            "judged", "bad",
                            "edited", "bad",
                            "running", "slow",
                            "declined", "poor")
                    .forEach((id, card) -> nodes.run(() -> rpc.submit(saga(id, card))));
            for (String id : List.of("stuck", "judged", "running", "declined")) {
                assertThat(nodes.call(() -> rpc.signal(id, "approved", "yes", "s1"))).isTrue();
            }
            nodes.idle(Duration.ofSeconds(2));
            decide(
                    nodes,
                    "judged",
                    Map.of("decision", "DONE", "step", "pay", "payload", "by hand"));
            decide(
                    nodes,
                    "edited",
                    Map.of("decision", "EDIT", "step", "pay", "args", List.of("new")));
            Map<String, String> rule = Map.of("text", "allow signal on packed to user:bob");
            nodes.rest("a", "PUT", "/rules/packers", Json.write(rule));
            nodes.idle(Duration.ofSeconds(2));
            Files.write(
                    Files.createDirectory(data.resolve("exports")).resolve("mpreg.backup"),
                    nodes.rest("a", "GET", "/backup", new byte[0]));
            Archives.pack(data, archive);
        }
    }

    static RpcRequest saga(String id, String card) {
        return RpcRequest.inOrder(
                        Command.of("reserve", "reserve", id).compensate("release", id),
                        Command.of("approval", "mpreg.echo", Ref.signal("approved")),
                        Command.of("pay", "pay", card).retry(Retry.attempts(1)),
                        Command.of("ship", "ship", Ref.to("pay"), Ref.signal("packed")))
                .requestId(id)
                .kind("orders");
    }

    static void provide(NodesOnFiles nodes, FunctionHandler handler) {
        RpcClient rpc = DataRecorder.newest(nodes, "a", "shop").rpc();
        STEPS.forEach(name -> nodes.run(() -> rpc.register(FunctionSpec.named(name), handler)));
    }

    static void decide(NodesOnFiles nodes, String id, Map<String, ?> decision) {
        nodes.rest("a", "POST", "/workflows/" + id + "/decide", Json.write(decision));
    }

    private static Object answer(RpcContext call) {
        return switch (call.args().get(0).as(String.class)) {
            case "bad" -> throw new IllegalStateException("a bug");
            case "poor" -> throw new MpregRefusalException("declined", "no cover");
            case "slow" -> new CompletableFuture<>();
            default -> "done";
        };
    }
}
