package io.mpreg.faults.once;

import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.bench.Await;
import io.mpreg.bench.server.NodeProbe;
import io.mpreg.faults.load.FlowArrivals;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.AuditResult;
import io.mpreg.history.ScheduleAudit;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A schedule that is due every second and sends all missed times, with a consumer of its replicated
 * queue at each node. Its target is that queue, or a topic to which the queue is bound.
 */
final class ScheduleFlow implements OnceFlow {
    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** The lateness up to which the schedule has caught up after a fault. */
    private static final Duration CAUGHT_UP = Duration.ofSeconds(3);

    private final String target;
    private final int replicas;

    /** The name of the schedule, its queue and its topic. */
    private final String name;

    private @Nullable ScheduleAudit audit;

    /**
     * Prepares a flow.
     *
     * @param target {@code queue} or {@code topic}
     */
    ScheduleFlow(String target, int replicas) {
        this.target = target;
        this.replicas = replicas;
        name = "due." + target;
    }

    @Override
    public String name() {
        return "schedule_" + target;
    }

    @Override
    public void create(RigNode node) {
        node.ask("queue.create", Map.of("queue", name, "replicas", replicas, "maxRetries", 1_000));
        if (target.equals("topic")) {
            node.ask("queue.bind", Map.of("queue", name, "patterns", List.of(name)));
        }
        node.ask(
                "schedule.put",
                Map.of("schedule", name, "cron", "* * * * * *", target, name, "missed", "ALL"));
        audit =
                new ScheduleAudit(
                        Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(PERIOD), PERIOD);
    }

    private ScheduleAudit audit() {
        return Objects.requireNonNull(audit, "the schedule does not exist yet");
    }

    @Override
    public List<PacedCaller.Step> callersAt(RigNode node) {
        return List.of(new Reader());
    }

    @Override
    public void finish(RigNode node) throws InterruptedException {
        Instant end = Instant.now();
        Await.until(() -> "a message of " + name, () -> audit().hasReached(end));
        node.ask("schedule.remove", Map.of("schedule", name));
        Map<String, String> backlog = FlowArrivals.awaitEmpty(node, name);
        if (!backlog.isEmpty()) {
            throw new IllegalStateException("a queue has not become empty: " + backlog);
        }
        audit().expectUntil(end);
    }

    @Override
    public Map<String, AuditResult> check() {
        return Map.of(name, audit().check());
    }

    @Override
    public Map<String, Integer> counts() {
        return Map.of("redelivered", audit().redeliveries());
    }

    /** The step that keeps a consumer attached to each connection of its caller. */
    private final class Reader implements PacedCaller.Step {
        private @Nullable NodeProbe attached;

        @Override
        public boolean run(PacedCaller caller) {
            NodeProbe probe = caller.probe();
            if (!probe.equals(attached)) {
                probe.onPush(push -> take(probe, push));
                probe.ask("queue.consume", Map.of("queue", name));
                attached = probe;
            }
            return audit().hasReached(Instant.now().minus(CAUGHT_UP));
        }

        private void take(NodeProbe probe, Fields push) {
            if (!push.text("op").equals("delivery")) {
                return;
            }
            Instant due = Instant.parse(push.object("headers").text(ScheduleClient.DUE));
            audit().delivered(due, push.text("messageId"), Instant.now());
            var unused =
                    probe.request("queue.ack", Map.of("delivery", push.text("delivery")))
                            .thenAccept(
                                    reply -> {
                                        if (reply.integer("acknowledged") > 0) {
                                            audit().acknowledged(due);
                                        }
                                    });
        }
    }
}
