package io.mpreg.bench.workflow;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.WorkflowState;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Sagas of three steps with compensations, and the consumer of their ends. */
final class OrderSagas {

    /** The function in every node that returns its argument. */
    static final String ECHO = "mpreg.echo";

    private static final String ENDS = "bench.ends";
    private static final int PREFETCH = 1024;

    /** An end may overtake the answer to its submission, so either of them adds the entry. */
    private final Map<String, CompletableFuture<String>> ends = new ConcurrentHashMap<>();

    /** Creates the queue of the ends, and consumes it until the client is closed. */
    OrderSagas(MpregClient consumer, int replicas) {
        consumer.queues().create(QueueSpec.builder(ENDS).replicas(replicas).build());
        consumer.queues()
                .<Payload>consume(
                        ConsumerSpec.of(ENDS).prefetch(PREFETCH), Payload.class, this::receive);
    }

    /** Returns a saga whose steps call one function, with a change to the second. */
    static RpcRequest request(String function, UnaryOperator<Command> second) {
        return RpcRequest.of(
                        step("reserve", function, 1),
                        second.apply(step("charge", function, Ref.to("reserve"))),
                        step("ship", function, Ref.to("charge")))
                .onEnd(EndTarget.queue(ENDS));
    }

    private static Command step(String name, String function, Object argument) {
        return Command.of(name, function, argument).compensate(function, Ref.to(name));
    }

    private void receive(Delivery<Payload> delivery) {
        var unused = delivery.ack();
        entry(delivery.headers().get(EndTarget.REQUEST).orElseThrow())
                .complete(delivery.headers().get(EndTarget.STATE).orElseThrow());
    }

    private CompletableFuture<String> entry(String id) {
        return ends.computeIfAbsent(id, unused -> new CompletableFuture<>());
    }

    /** Returns a future of a saga's announcement, which fails unless the saga has succeeded. */
    CompletableFuture<?> end(String id) {
        return entry(id)
                .thenAccept(
                        state -> {
                            ends.remove(id);
                            if (!state.equals(WorkflowState.SUCCEEDED.name())) {
                                throw new IllegalStateException(id + " has ended as " + state);
                            }
                        });
    }
}
