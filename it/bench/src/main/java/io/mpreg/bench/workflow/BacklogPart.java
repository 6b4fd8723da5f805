package io.mpreg.bench.workflow;

import io.mpreg.api.MpregClient;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The time of a workflow while many others wait for one slow function, beside that without them.
 */
final class BacklogPart {
    private static final String SLOW = "bench.slow";
    private static final int SAMPLES = 200;
    private static final double NANOS_PER_MILLI = 1e6;

    private final MpregClient client;
    private final OrderSagas sagas;

    BacklogPart(MpregClient client) {
        this.client = client;
        sagas = new OrderSagas(client, 1);
    }

    void measure(int backlog, int rounds, String on, Lines lines) throws InterruptedException {
        Map<String, ?> settings = Map.of("on", on, "backlog", backlog);
        var unused =
                client.rpc()
                        .register(
                                FunctionSpec.named(SLOW).concurrency(2),
                                call ->
                                        new CompletableFuture<Boolean>()
                                                .completeOnTimeout(true, 1, TimeUnit.SECONDS));
        Series idle = new Series();
        for (int round = -rounds; round < rounds; round++) {
            if (round == 0) {
                idle.clear();
            }
            idle.add(slowestMillis());
        }
        lines.progress("submitting " + backlog + " workflows for a slow function");
        Submissions.submit(client, backlog, number -> RpcRequest.of(Command.of("slow", SLOW)));
        Series behind = new Series();
        for (int round = 0; round < rounds; round++) {
            behind.add(slowestMillis());
        }
        Submissions.awaitCount(client, WorkflowState.FAILED, 0);
        lines.result("slowest_without_backlog_ms", idle, settings);
        lines.result("slowest_beside_backlog_ms", behind, settings);
    }

    private double slowestMillis() {
        Series millis = new Series();
        for (int i = 0; i < SAMPLES; i++) {
            long began = System.nanoTime();
            sagas.end(client.rpc().submit(OrderSagas.request(OrderSagas.ECHO, step -> step)))
                    .join();
            millis.add((System.nanoTime() - began) / NANOS_PER_MILLI);
        }
        return millis.max();
    }
}
