package io.mpreg.faults.load;

import io.mpreg.bench.server.NodeProbe;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.DeliveryAudit;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Guaranteed publications from every node to a function by topic, which every node provides. A
 * second function leaves at the start with calls that it has not answered. It returns at the end
 * with the retries of edition 0.5, and fails the first try of each call.
 */
public final class FunctionFlow implements RecordedFlow {
    private static final Receiver PRESENT = Receiver.function("bill", "calls.present");
    private static final Receiver ABSENT = Receiver.function("remind", "calls.absent");
    private static final int STORED_CALLS = 20;

    /** A call that was stored as a workflow looks for a provider only once a minute. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final DeliveryAudit audit;

    public FunctionFlow(DeliveryAudit audit) {
        this.audit = audit;
    }

    @Override
    public void create(AuditedClient client) {
        client.attach(PRESENT);
        try (NodeProbe silent = new NodeProbe(client.node().spec())) {
            silent.ask("rpc.register", ABSENT.registration());
            for (int i = 0; i < STORED_CALLS; i++) {
                if (!client.publish(ABSENT.part(), List.of(ABSENT)).join()) {
                    throw new IllegalStateException(
                            "a publication failed: " + client.lastFailure());
                }
            }
        }
    }

    @Override
    public List<Receiver> receivers() {
        return List.of(PRESENT, ABSENT);
    }

    @Override
    public void connected(AuditedClient client) {
        client.attachWhenPossible(PRESENT);
    }

    @Override
    public void send(List<AuditedClient> clients) {
        for (AuditedClient client : clients) {
            if (client.hasRoom(PRESENT.part())) {
                var unused = client.publish(PRESENT.part(), List.of(PRESENT));
            }
        }
    }

    @Override
    public boolean flowsSince(int number) {
        return audit.newestReceived(PRESENT.label()) >= number;
    }

    /** Provides the absent function until it has had its calls. All nodes must have this build. */
    public void collect(RigNode node) throws InterruptedException {
        Set<String> tried = ConcurrentHashMap.newKeySet();
        try (NodeProbe provider = new NodeProbe(node.spec())) {
            provider.onPush(
                    push -> {
                        if (push.text("op").equals("rpc.invoke")) {
                            answer(provider, push, tried.add(push.text("requestId")));
                        }
                    });
            provider.ask(
                    "rpc.register",
                    Map.of(
                            "function",
                            ABSENT.name(),
                            "topics",
                            List.of(ABSENT.part()),
                            "longRetries",
                            true));
            FlowArrivals.await(PATIENCE, () -> audit.missing(0, ABSENT.label()::equals));
            FlowArrivals.awaitEmpty(node, NameFlow.QUEUES + "function." + ABSENT.name());
        }
    }

    private void answer(NodeProbe provider, Fields call, boolean fails) {
        if (fails) {
            var unused =
                    provider.request(
                            "rpc.return",
                            Map.of(
                                    "invocation",
                                    call.text("invocation"),
                                    "error",
                                    Map.of("message", "the first try fails")));
        } else {
            succeed(provider, ABSENT, call, audit);
        }
    }

    /** Records a call and answers it. */
    static void succeed(NodeProbe provider, Receiver function, Fields call, DeliveryAudit audit) {
        audit.delivered(
                function.label(),
                Integer.parseInt(String.valueOf(call.items("args").get(0))),
                call.text("requestId"));
        var unused =
                provider.request(
                        "rpc.return", Map.of("invocation", call.text("invocation"), "value", true));
    }
}
