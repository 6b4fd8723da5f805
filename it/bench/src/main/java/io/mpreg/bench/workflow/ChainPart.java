package io.mpreg.bench.workflow;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.bench.Await;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.topics.JvmMeter;
import io.mpreg.faults.local.EngineNode;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;

/** The allocation for a step of a chain that is run and undone, in a node in this process. */
final class ChainPart {
    private static final String REFUSE = "bench.refuse";
    private static final int STEPS_PER_ROUND = 1_000;

    private ChainPart() {}

    static void measure(Path data, int rounds, Lines lines) throws InterruptedException {
        try (EngineNode node = new EngineNode(data)) {
            MpregClient client = node.client("bench");
            var unused =
                    client.rpc()
                            .register(
                                    FunctionSpec.named(REFUSE),
                                    call -> {
                                        throw new MpregRefusalException(
                                                "NO", "the last step refuses");
                                    });
            Series shorter = new Series();
            Series longer = new Series();
            for (int round = -rounds; round < rounds; round++) {
                if (round == 0) {
                    shorter.clear();
                    longer.clear();
                }
                shorter.add(bytesPerStep(client, 100));
                longer.add(bytesPerStep(client, 1_000));
            }
            lines.result("step_allocation_bytes", shorter, Map.of("steps", 100));
            lines.result("step_allocation_bytes", longer, Map.of("steps", 1_000));
        }
    }

    private static double bytesPerStep(MpregClient client, int steps) throws InterruptedException {
        Command[] chain = new Command[steps];
        Arrays.setAll(
                chain,
                i -> Command.of("step" + i, OrderSagas.ECHO, i).compensate(OrderSagas.ECHO, i));
        chain[steps - 1] = Command.of("last", REFUSE);
        RpcRequest request = RpcRequest.inOrder(chain);
        long before = JvmMeter.allocatedByAll();
        for (int done = 0; done < STEPS_PER_ROUND; done += steps) {
            String id = client.rpc().submit(request);
            Await.until(() -> "the end of " + id, () -> client.rpc().result(id).isPresent());
            WorkflowState end = client.rpc().status(id).orElseThrow().state();
            if (end != WorkflowState.COMPENSATED) {
                throw new IllegalStateException(id + " has ended as " + end);
            }
        }
        return (double) (JvmMeter.allocatedByAll() - before) / STEPS_PER_ROUND;
    }
}
