package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Messages in the outbox survive the replacement of their subscription. */
class ReplacedFeedTest {

    private final SessionNode node = new SessionNode();

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void requestsOfOneFrameLoseNothing() {
        WireClient client = node.connect();
        client.raw(
                """
                [{"op": "subscribe", "id": "1", "subscription": "s", "patterns": ["a"]},
                 {"op": "publish", "id": "2", "topic": "a", "payload": 1},
                 {"op": "subscribe", "id": "3", "subscription": "s", "patterns": ["a", "b"]},
                 {"op": "publish", "id": "4", "topic": "b", "payload": 2},
                 {"op": "subscribe", "id": "5", "subscription": "s", "patterns": ["a..b"]},
                 {"op": "publish", "id": "6", "topic": "b", "payload": 3}]\
                """);
        assertThat(payloads(client)).containsExactly(1L, 2L, 3L);
    }

    @Test
    void keepsUnreadMessagesThatTheSuccessorMatches() {
        WireClient client = node.connectSlow();
        client.ask("subscribe", "subscription", "s", "patterns", List.of("a", "b"));
        node.settle();
        for (int i = 0; i < 100; i++) {
            client.ask("publish", "topic", i % 2 == 0 ? "a" : "b", "payload", i);
            node.settle();
        }
        client.ask("subscribe", "subscription", "s", "patterns", List.of("b", "c"));
        client.ask("publish", "topic", "c", "payload", 100);
        node.settle();
        while (client.read()) {
            node.settle();
        }
        List<Object> got = payloads(client);
        assertThat(got).doesNotHaveDuplicates().last().isEqualTo(100L);
        assertThat(got.stream().filter(n -> (Long) n % 2 == 1)).hasSize(50);
        // Frames in flight at the replacement cannot be recalled.
        assertThat(got.size()).isLessThan(60);
    }

    @Test
    void discardsMessagesOfAnEndedSubscription() {
        WireClient client = node.connectSlow();
        client.ask("subscribe", "subscription", "s", "patterns", List.of("a"));
        client.ask("publish", "topic", "a", "payload", 1);
        client.ask("subscribe", "subscription", "s", "patterns", List.of("a"));
        client.ask("unsubscribe", "subscription", "s");
        node.settle();
        while (client.read()) {
            node.settle();
        }
        assertThat(payloads(client)).isEmpty();
    }

    private static List<Object> payloads(WireClient client) {
        return client.pushes("message").stream().map(ReplacedFeedTest::payload).toList();
    }

    private static Object payload(Map<String, Object> message) {
        return message.get("payload");
    }
}
