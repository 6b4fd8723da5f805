package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.node.ThreadedNode;
import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Browsing a hundred messages of a megabyte ended the connection. */
@Tag("slow")
class BrowsingLongMessagesTest {

    private static final String LONG = "m".repeat(1_500_000);

    /** The payloads of all pages. */
    private static List<Object> pages(WireClient peer, String op, Object... fields) {
        List<Object> payloads = new ArrayList<>();
        Object cursor = null;
        do {
            List<Object> request = new ArrayList<>(List.of(fields));
            if (cursor != null) {
                request.addAll(List.of("cursor", cursor));
            }
            Map<String, Object> page = peer.ok(op, request.toArray());
            ((List<?>) page.get("messages"))
                    .forEach(message -> payloads.add(((Map<?, ?>) message).get("payload")));
            cursor = page.get("cursor");
        } while (cursor != null);
        return payloads;
    }

    @Test
    void aReplyHoldsWhatAFrameHasRoomForAndTheCursorLeadsOn() {
        try (SessionNode node = new SessionNode()) {
            WireClient peer = node.connect();
            for (int i = 0; i < 12; i++) {
                peer.ok("queue.send", "queue", "q", "payload", i + LONG);
            }
            Map<String, Object> first = peer.ok("queue.browse", "queue", "q");
            assertThat((List<?>) first.get("messages")).hasSizeBetween(2, 11);
            assertThat(pages(peer, "queue.browse", "queue", "q"))
                    .isEqualTo(IntStream.range(0, 12).mapToObj(i -> i + LONG).toList());
            assertThat(peer.error("queue.browse", "queue", "q", "cursor", "x"))
                    .isEqualTo("MPREG-1400");

            peer.ok("queue.consume", "queue", "q");
            for (Map<String, Object> delivery : peer.pushes("delivery")) {
                Object id = delivery.get("delivery");
                peer.ok("queue.nack", "delivery", id, "action", "DEAD_LETTER");
            }
            assertThat(pages(peer, "queue.dlq.list", "queue", "q")).hasSize(12);
        }
    }

    @Test
    void theJavaClientHasAllOfThem(@TempDir Path data) {
        try (ThreadedNode node = ThreadedNode.withClients(data)) {
            for (int i = 0; i < 12; i++) {
                node.direct.queues().send("q", i + LONG);
            }
            for (MpregClient client : List.of(node.direct, node.bridged)) {
                assertThat(client.queues().browse("q", 100)).hasSize(12);
                assertThat(client.queues().browse("q", 7)).hasSize(7);
            }
        }
    }

    @Test
    void pagesGoOnWhereTheyEndedWhateverComesAndGoes() {
        try (SessionNode node = new SessionNode()) {
            WireClient peer = node.connect();
            peer.ok("queue.create", "queue", "q", "type", "PRIORITY");
            for (int i = 0; i < 9; i++) {
                Object[] message = {
                    "queue", "q", "payload", i, "priority", i % 3, "delayMs", i < 2 ? 60_000 : 0
                };
                peer.ok("queue.send", message);
            }
            Map<String, Object> first = peer.ok("queue.browse", "queue", "q", "limit", 3);
            assertThat(first.get("messages").toString())
                    .containsSubsequence("payload=2", "payload=5", "payload=8");
            peer.ok("queue.consume", "queue", "q", "prefetch", 4);
            assertThat(peer.pushes("delivery")).hasSize(4);
            assertThat(pages(peer, "queue.browse", "queue", "q", "cursor", first.get("cursor")))
                    .containsExactly(7L, 3L, 6L, 0L, 1L);
        }
    }

    @Test
    void whatGroupsShareIsShownOnce() {
        try (QueueFixture node = QueueFixture.inOrder()) {
            node.client.create(QueueSpec.builder("q").type(QueueType.FIFO).build());
            for (String group : List.of("a", "b")) {
                node.client
                        .consume(ConsumerSpec.of("q").group(group), Payload.class, delivery -> {})
                        .close();
            }
            for (int i = 0; i < 2_500; i++) {
                node.client.send("q", QueueMessage.of(i).orderingKey("k" + i % 2));
            }
            node.client.send("q", QueueMessage.of(-1).delay(Duration.ofMinutes(1)));
            List<WaitingMessage> all = node.client.browse("q", 5_000);
            assertThat(all).hasSize(2_501);
            assertThat(all.get(1_234).payload().text()).isEqualTo("1234");
            assertThat(all.get(2_500).payload().text()).isEqualTo("-1");
        }
    }
}
