package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** On a secured node, control events do not show other users' payloads. */
class EventsOfOthersTest {

    private final SessionNode node = new SessionNode();
    private final WireClient ann = node.connect("ann");
    private final WireClient bob = node.connect("bob");

    @AfterEach
    void close() {
        node.close();
    }

    @BeforeEach
    void queue() {
        bob.ok("queue.create", "queue", "q");
        bob.ok("queue.create", "queue", "r");
    }

    private static Object payload(WireClient client) {
        return client.push("message").get("payload");
    }

    @Test
    void carryNoDataForUsersWithoutTheRightToLook() {
        ann.ok("subscribe", "subscription", "s", "patterns", List.of("mpreg.#", "a"));
        // The event concerns her own subscription.
        assertThat(((Map<?, ?>) payload(ann)).get("subscription")).isEqualTo("s");
        bob.ok("queue.send", "queue", "q", "payload", "secret");
        Map<String, Object> event = ann.push("message");
        assertThat(event.get("topic")).isEqualTo("mpreg.queue.q.enqueued");
        assertThat(event.get("payload")).isEqualTo(Map.of());
        assertThat(event.toString()).doesNotContain("secret", "bob");
        bob.ok("cache.put", "region", "c", "key", "k", "value", "secret");
        assertThat(ann.pushes("message")).isNotEmpty().asString().doesNotContain("secret");
        // Application topics are not filtered.
        bob.ok("publish", "topic", "a", "payload", "open");
        assertThat(payload(ann)).isEqualTo("open");
    }

    @Test
    void areCompleteForTheirOriginator() {
        bob.ok("subscribe", "patterns", List.of("mpreg.queue.*.enqueued", "mpreg.rpc.#"));
        bob.ok("queue.send", "queue", "q", "payload", "mine");
        assertThat(((Map<?, ?>) payload(bob)).get("payload")).isEqualTo("mine");
        ann.ok("queue.send", "queue", "q", "payload", "secret");
        assertThat(payload(bob)).isEqualTo(Map.of());
        Map<String, Object> command =
                Map.of("name", "c", "function", "mpreg.echo", "args", List.of("mine"));
        bob.ok("rpc.call", "commands", List.of(command), "progress", true);
        assertThat(bob.pushes("message")).asString().contains("mine");
        ann.ok("rpc.call", "commands", List.of(command), "progress", true);
        assertThat(bob.pushes("message")).isNotEmpty().asString().doesNotContain("mine");
    }

    @Test
    void areCompleteForViewersAndOnOpenNodes() {
        for (WireClient client : List.of(node.connect("eve", "mpreg-viewer"), node.connect())) {
            client.ok("subscribe", "patterns", List.of("mpreg.queue.#"));
            bob.ok("queue.send", "queue", "q", "payload", "seen");
            assertThat(((Map<?, ?>) payload(client)).get("payload")).isEqualTo("seen");
        }
    }
}
