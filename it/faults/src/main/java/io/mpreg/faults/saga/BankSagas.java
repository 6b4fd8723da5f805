package io.mpreg.faults.saga;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.bench.Await;
import io.mpreg.faults.saga.steps.BankFunctions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Sagas at the {@link BankFunctions}, judged by the rows that they leave. Each is submitted through
 * two nodes.
 */
final class BankSagas {
    private static final int STEPS = 3;

    private final SagaLoad load;
    private final Path rows;
    private final Set<String> open = new HashSet<>();
    private final Map<String, WorkflowState> ended = new TreeMap<>();

    BankSagas(SagaLoad load, Path folder) {
        this.load = load;
        this.rows = folder.resolve("bank");
    }

    /**
     * Submits some over a time.
     *
     * @param losesProviders true if a provider may run on while it is cut off
     */
    void release(int count, Duration time, boolean losesProviders) {
        for (int i = 0; i < count; i++) {
            String id = "bank-" + (open.size() + ended.size());
            Retry retry = i % 2 == 0 ? Retry.attempts(5) : Retry.attempts(5).on(IOException.class);
            RpcRequest saga =
                    RpcRequest.inOrder(
                                    IntStream.range(0, STEPS)
                                            .mapToObj(
                                                    step ->
                                                            Command.of(
                                                                            "pay" + step,
                                                                            BankFunctions.CHARGE)
                                                                    .timeout(
                                                                            Duration.ofMillis(
                                                                                    BankFunctions
                                                                                            .TIMEOUT_MS))
                                                                    .retry(
                                                                            retry.backoff(
                                                                                    Duration
                                                                                            .ofMillis(
                                                                                                    50)))
                                                                    .compensate(
                                                                            BankFunctions.REFUND,
                                                                            Ref.to("pay" + step),
                                                                            losesProviders))
                                            .toArray(Command[]::new))
                            .requestId(id);
            open.add(id);
            for (int node = i; node < i + 2; node++) {
                load.submit(
                        node,
                        time.toMillis() * i / count,
                        saga.correlationId("submission-" + node));
            }
        }
    }

    void awaitEnds() throws InterruptedException {
        while (!open.isEmpty()) {
            int before = open.size();
            Await.until(
                    () -> "the end of one of " + open,
                    () -> {
                        open.forEach(id -> load.endOf(id).ifPresent(state -> ended.put(id, state)));
                        open.removeAll(ended.keySet());
                        return open.size() < before;
                    });
        }
    }

    int count(WorkflowState state) {
        return Collections.frequency(ended.values(), state);
    }

    /** Returns the sagas whose rows contradict their ends. */
    List<String> wrongBalances() {
        List<String> wrong = new ArrayList<>();
        ended.forEach(
                (id, state) -> {
                    List<String> files =
                            List.of(
                                    Objects.requireNonNullElse(
                                            rows.resolve(id).toFile().list(), new String[0]));
                    List<String> booked =
                            files.stream()
                                    .filter(
                                            row ->
                                                    !row.endsWith(BankFunctions.VOID)
                                                            && !files.contains(
                                                                    row + BankFunctions.VOID))
                                    .toList();
                    if (state == WorkflowState.FAILED
                            || booked.size() != (state == WorkflowState.SUCCEEDED ? STEPS : 0)) {
                        wrong.add(id + " is " + state + " with " + booked);
                    }
                });
        return wrong;
    }
}
