package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.engine.node.SimulatedNodes;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * A bank whose calls are slow, ignore their cancellation, and fail before or after their effect. A
 * booking is a row under the idempotency key, which a refund deletes, so a try that comes late
 * books it again.
 */
final class Bank {
    static final Duration TIMEOUT = Duration.ofMillis(300);

    /** The rows by workflow. Each names its step, and the submission that has run it. */
    private final Map<String, Set<String>> rows = new HashMap<>();

    /** The present process of each node. A try ends with its process. */
    private final Map<String, Object> processes = new HashMap<>();

    private final SimulatedNodes nodes;
    private final Random random;
    boolean healthy;

    Bank(SimulatedNodes nodes, Random random) {
        this.nodes = nodes;
        this.random = random;
    }

    void open(String node) {
        Object process = new Object();
        processes.put(node, process);
        BiConsumer<Integer, Runnable> later =
                (millis, task) ->
                        nodes.network()
                                .time()
                                .schedule(
                                        Duration.ofMillis(millis),
                                        () -> {
                                            if (process.equals(processes.get(node))) {
                                                task.run();
                                            }
                                        });
        RpcClient rpc = nodes.application(node).rpc();
        rpc.register(
                FunctionSpec.named("bank.charge").idempotent(true).concurrency(2),
                call -> {
                    String row = call.idempotencyKey() + " of " + call.correlationId();
                    Set<String> own = rows(call.requestId());
                    return !own.contains(row) && random.nextInt(6) == 0
                            ? CompletableFuture.failedFuture(
                                    new MpregRefusalException("NO_FUNDS", "no funds"))
                            : attempt(later, row, () -> own.add(row));
                });
        rpc.register(
                FunctionSpec.named("bank.refund").idempotent(true).concurrency(2),
                call ->
                        attempt(
                                later,
                                "",
                                () -> rows(call.requestId()).remove(call.arg(0, String.class))));
    }

    void close(String node) {
        processes.remove(node);
    }

    Set<String> rows(String workflow) {
        return rows.computeIfAbsent(workflow, any -> new TreeSet<>());
    }

    private CompletableFuture<String> attempt(
            BiConsumer<Integer, Runnable> later, String value, Runnable effect) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        int quick = random.nextInt(200);
        int slow = 400 + random.nextInt(6_000);
        Runnable whole =
                () -> {
                    effect.run();
                    answer.complete(value);
                };
        switch (healthy ? -1 : random.nextInt(10)) {
            case 0 -> later.accept(slow, whole);
            case 1 -> {
                later.accept(quick, effect);
                later.accept(slow, () -> answer.complete(value));
            }
            case 2 -> {
                later.accept(quick, effect);
                later.accept(slow, () -> answer.completeExceptionally(new IOException("reset")));
            }
            case 3 ->
                    later.accept(
                            quick,
                            () -> {
                                effect.run();
                                answer.completeExceptionally(
                                        new SocketTimeoutException("read timed out"));
                            });
            case 4, 5 -> answer.completeExceptionally(new ConnectException("refused"));
            default -> later.accept(quick, whole);
        }
        return answer;
    }
}
