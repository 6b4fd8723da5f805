package io.mpreg.bench.workflow;

import io.mpreg.api.MpregClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.bench.Await;
import io.mpreg.bench.queue.Window;
import java.util.Map;
import java.util.function.IntFunction;

/** The filling of a node with many requests. */
final class Submissions {

    private static final int IN_FLIGHT = 256;

    private Submissions() {}

    /** Submits the requests of the numbers from 0, and waits until all are confirmed. */
    static void submit(MpregClient client, int count, IntFunction<RpcRequest> requests)
            throws InterruptedException {
        Window window = new Window(IN_FLIGHT);
        for (int number = 0; number < count; number++) {
            window.enter();
            var unused =
                    client.rpc()
                            .submitAsync(requests.apply(number))
                            .whenComplete(
                                    (id, failure) -> {
                                        if (failure == null) {
                                            window.confirmed();
                                        } else {
                                            window.failed(failure);
                                        }
                                    });
        }
        window.empty();
    }

    /** Waits until exactly so many requests are in a state. */
    static void awaitCount(MpregClient client, WorkflowState state, int count)
            throws InterruptedException {
        Await.until(
                () -> count + " requests that are " + state + "; there are " + counts(client),
                () -> counts(client).getOrDefault(state, 0L) == count);
    }

    private static Map<WorkflowState, Long> counts(MpregClient client) {
        return client.rpc().workflows(WorkflowQuery.all().limit(1)).counts();
    }
}
