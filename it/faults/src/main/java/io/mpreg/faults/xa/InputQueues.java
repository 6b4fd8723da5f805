package io.mpreg.faults.xa;

import io.mpreg.bench.Await;
import io.mpreg.bench.server.RequestRefused;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.wire.Fields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * The queues of the check, each with one for its outputs. The first two nodes own an ordinary one
 * each, so a kill hits transactions at the queue's owner and away from it.
 */
final class InputQueues {

    static final String REPLICATED = "replicated";

    private static final int RETRIES = 1_000;

    private final Rig rig;
    private final List<String> names;
    private final Set<String> sent = new HashSet<>();

    InputQueues(Rig rig, List<String> names) {
        this.rig = rig;
        this.names = names;
    }

    static List<String> names(int nodes, int replicas) {
        List<String> names =
                new ArrayList<>(List.of("ordinary1", "ordinary2").subList(0, Math.min(nodes, 2)));
        if (replicas > 1) {
            names.add(REPLICATED);
        }
        return names;
    }

    List<String> names() {
        return names;
    }

    Set<String> sent() {
        return Set.copyOf(sent);
    }

    void create() {
        for (String name : names) {
            RigNode owner = rig.nodes().get(names.indexOf(name));
            int replicas = name.equals(REPLICATED) ? rig.plan().replicas() : 1;
            owner.ask(
                    "queue.create",
                    Map.of(
                            "queue",
                            name,
                            "replicas",
                            replicas,
                            "maxRetries",
                            RETRIES,
                            "dedupe",
                            "ID"));
            // The outputs have no deduplication, which would hide a fault.
            rig.next(owner)
                    .ask(
                            "queue.create",
                            Map.of(
                                    "queue",
                                    ForwardingApplication.outputs(name),
                                    "replicas",
                                    replicas,
                                    "dedupe",
                                    "OFF"));
        }
    }

    /** Sends one more input, and repeats that while the queue has no owner. */
    void send(RigNode node, String queue) throws InterruptedException {
        String input = queue + "-" + sent.size();
        Await.cleared(
                () -> {
                    try {
                        node.ask(
                                "queue.send",
                                Map.of("queue", queue, "payload", input, "dedupeId", input));
                        return Optional.empty();
                    } catch (RequestRefused e) {
                        return Optional.of(e.toString());
                    }
                });
        sent.add(input);
    }

    /** Returns whether the beans have taken all inputs of a queue; false while it has no owner. */
    boolean isDrained(RigNode node, String queue) {
        try {
            return stats(node, queue).whole("depth") == 0;
        } catch (RequestRefused e) {
            return false;
        }
    }

    /** Returns the inputs that wait, are in flight or are held. */
    long unfinished() {
        return sum(InputQueues::messages);
    }

    long held() {
        return sum(stats -> stats.integer("held", 0, 0));
    }

    private static long messages(Fields stats) {
        return stats.whole("depth") + stats.whole("inFlight") + stats.integer("held", 0, 0);
    }

    private long sum(ToLongFunction<Fields> count) {
        return names.stream().map(name -> stats(rig.nodes().get(0), name)).mapToLong(count).sum();
    }

    private static Fields stats(RigNode node, String queue) {
        return node.ask("queue.info", Map.of("queue", queue)).object("stats");
    }

    /** Returns the outputs that have not yet reached the owner of their queue. */
    long parked() {
        long parked = 0;
        for (RigNode node : rig.nodes()) {
            for (String queue : node.ask("queue.list", Map.of()).texts("queues")) {
                parked += queue.startsWith("mpreg.parked.") ? messages(stats(node, queue)) : 0;
            }
        }
        return parked;
    }

    List<String> outputs() {
        List<String> outputs = new ArrayList<>();
        for (String name : names) {
            Map<String, Object> request =
                    new HashMap<>(Map.of("queue", ForwardingApplication.outputs(name)));
            Fields page;
            do {
                page = rig.nodes().get(0).ask("queue.browse", request);
                page.objects("messages").forEach(message -> outputs.add(message.text("payload")));
                request.put("cursor", page.text("cursor", ""));
            } while (page.has("cursor"));
        }
        return outputs;
    }
}
