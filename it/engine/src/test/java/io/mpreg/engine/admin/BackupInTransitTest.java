package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.node.SimulatedFederation;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backups of confirmed messages that have not reached their queue. */
@Tag("slow")
class BackupInTransitTest extends BackupFixture {

    private static final FederationRule QUAKES = FederationRule.of("quakes", "quakes.#");

    /** Leaves 0 and 1 in a full queue on c, and the other numbers and a duplicate parked on b. */
    private void park(int count) {
        begin("a", "b", "c");
        at = "c";
        send(201, "PUT /queues/mail {'maxDepth':2,'dedupe':'ID'}");
        at = "a";
        nodes.network().isolate("c");
        pass(20_000);
        nodes.await(
                Futures.forAll(
                        range(0, count + 1),
                        i ->
                                queues("b")
                                        .sendAsync(
                                                "mail",
                                                QueueMessage.of(i)
                                                        .dedupeId("d" + i % count)
                                                        .park(true))
                                        .toCompletableFuture()));
        nodes.network().heal();
        pass(20_000);
        assertThat(get("/queues/mail")).containsEntry("ready", 2L);
    }

    @Test
    void parkedMessagesFollowThoseOfTheirFullQueue() {
        park(2_100);
        send(200, "GET /backup?queue=mail");

        wipe("x");
        assertThat(restore("{'rename':{'mail':'post'}}"))
                .containsEntry("phase", "DONE")
                .containsEntry("total", 2_101L)
                .containsEntry("added", 2_100L);
        assertThat(restore("{'rename':{'mail':'post'},'merge':true}")).containsEntry("added", 0L);

        assertThat(drain("post")).isEqualTo(range(0, 2_100));
    }

    @Test
    void aParkedMessageThatArrivesDuringTheBackupIsRestoredOnce() {
        park(9);
        int[] writes = {0};
        // The seventh write begins the block of the parked messages.
        duringDownload =
                () -> {
                    if (++writes[0] == 7) {
                        queues("a")
                                .configure(
                                        QueueSpec.builder("mail")
                                                .maxDepth(5)
                                                .dedupe(Dedupe.OFF)
                                                .build());
                        pass(2_000);
                    }
                };
        send(200, "GET /backup");

        wipe("x", "y", "z");
        assertThat(restore("{}")).containsEntry("total", 13L).containsEntry("added", 10L);

        assertThat(drain("mail")).isEqualTo(range(0, 10));
    }

    @Test
    void theMessagesOfAQueueThatIsNotChosenAreLeftOut() {
        park(5);
        fill("other", 0, 1);

        send(200, "GET /backup?queue=other");

        assertThat(send(200, "POST /restores @").row("backup")).containsEntry("messages", 1L);
    }

    @Test
    void aMoveToAQueueThatIsSavedAlreadyFailsTheBackup() {
        begin("a", "b");
        send(201, "PUT /queues/first");
        at = "b";
        fill("second", 0, 3);
        at = "a";
        int[] writes = {0};
        duringDownload =
                () -> {
                    if (++writes[0] == 7) {
                        send(
                                "POST /queues/second/messages/move {'state':'ready','target':'first'}");
                        pass(1_000);
                    }
                };

        assertThat(send("GET /backup").text("brokeOff")).contains("MPREG-1409", "'second'");
        assertThat(send(200, "GET /backup")).as("after the move").isEmpty();
    }

    @Test
    void aMessageThatAnInterruptedMoveHasSetAsideStaysSo() {
        begin("a", "b", "c");
        fill("source", 0, 1);
        at = "c";
        send(201, "PUT /queues/target");
        at = "a";
        nodes.network().cutOneWay("c", "a");
        send("POST /queues/source/messages/move {'state':'ready','target':'target'}");
        pass(100);
        doors.get("c").close();
        nodes.kill("c");
        pass(30_000);
        assertThat(send(200, "GET /backup?queue=source")).isEmpty();

        wipe("x");
        restore("{}");

        assertThat(get("/queues/source/why")).containsEntry("reason", "MOVE_INTERRUPTED");
    }

    private void use(SimulatedFederation clusters, String node) {
        Optional.ofNullable(
                        doors.put(
                                "a",
                                new Administration(
                                        clusters.node(node),
                                        NodeSettings.defaults(new NodeIdentity(node, node), data),
                                        nodes.network().group("a").platform(),
                                        List.of())))
                .ifPresent(Administration::close);
    }

    private static SimulatedFederation federation() {
        SimulatedFederation clusters = new SimulatedFederation(1);
        clusters.start("b-1", SimulatedFederation.linked("a-1"));
        clusters.start("a-1", SimulatedFederation.linked("b-1", QUAKES));
        clusters.advance(20_000);
        return clusters;
    }

    @Test
    void messagesBetweenClustersAreInTheBackupOfTheClusterThatHasThem() {
        start();
        Map<String, byte[]> files = new LinkedHashMap<>();
        try (SimulatedFederation clusters = federation()) {
            clusters.client("b-1")
                    .queues()
                    .create(QueueSpec.builder("quakes.small").maxDepth(2).build());
            clusters.advance(1_000);
            range(0, 5).forEach(i -> clusters.client("a-1").queues().send("quakes.small", i));
            clusters.advance(2_000);
            clusters.port("a-1").breaker("b", true);
            range(5, 8).forEach(i -> clusters.client("a-1").queues().send("quakes.small", i));
            for (String node : List.of("b-1", "a-1")) {
                use(clusters, node);
                assertThat(send(200, "GET /backup")).isEmpty();
                files.put(node, file);
            }
        }

        try (SimulatedFederation clusters = federation()) {
            files.forEach(
                    (node, saved) -> {
                        use(clusters, node);
                        file = saved;
                        assertThat(restore("{}"))
                                .containsEntry("phase", "DONE")
                                .containsEntry("added", node.equals("b-1") ? 5L : 3L);
                    });
            List<Integer> got = new ArrayList<>();
            clusters.client("b-1")
                    .queues()
                    .<Integer>consume(
                            ConsumerSpec.of("quakes.small").autoAck(true),
                            Integer.class,
                            one -> got.add(one.body()));
            clusters.advance(5_000);

            assertThat(got).isEqualTo(range(0, 8));
        }

        wipe("x");
        assertThat(restore("{}").list("notes").toString()).contains("3 messages", "not federated");
    }
}
