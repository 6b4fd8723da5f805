package io.mpreg.bench.workflow;

import io.mpreg.api.MpregClient;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import java.util.Map;
import java.util.Objects;

/** The time in which a node finds the oldest of many results, beside that for the newest. */
final class ResultsPart {

    private static final int LOOKUPS = 500;
    private static final double NANOS_PER_MICRO = 1e3;

    private final MpregClient client;
    private final int results;

    /** Prepares the part for a node that keeps at least so many results. */
    ResultsPart(MpregClient client, int results) {
        this.client = client;
        this.results = results;
    }

    void measure(int rounds, String on, Lines lines) throws InterruptedException {
        lines.progress("making " + results + " results");
        Submissions.submit(
                client,
                results,
                number ->
                        RpcRequest.of(Command.of("echo", OrderSagas.ECHO, number))
                                .requestId(id(number)));
        Submissions.awaitCount(client, WorkflowState.SUCCEEDED, results);
        Series oldest = new Series();
        Series newest = new Series();
        for (int round = -rounds; round < rounds; round++) {
            if (round == 0) {
                oldest.clear();
                newest.clear();
            }
            oldest.add(medianMicros(0));
            newest.add(medianMicros(results - 1));
        }
        Map<String, ?> settings = Map.of("on", on, "results", results);
        lines.result("oldest_result_us", oldest, settings);
        lines.result("newest_result_us", newest, settings);
    }

    private static String id(int number) {
        return "result-" + number;
    }

    private double medianMicros(int number) {
        Series micros = new Series();
        for (int i = 0; i < LOOKUPS; i++) {
            long began = System.nanoTime();
            var result = client.rpc().result(id(number));
            micros.add((System.nanoTime() - began) / NANOS_PER_MICRO);
            if (result.filter(one -> Objects.equals(one.result("echo").as(Integer.class), number))
                    .isEmpty()) {
                throw new IllegalStateException(id(number) + " has the result " + result);
            }
        }
        return micros.median();
    }
}
