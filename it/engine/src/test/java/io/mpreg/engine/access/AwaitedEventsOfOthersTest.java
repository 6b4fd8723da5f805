package io.mpreg.engine.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A command that waits for a queue event must not see other users' messages. */
class AwaitedEventsOfOthersTest {

    private final SessionNode node = new SessionNode();
    private final WireClient bob = node.connect("bob");

    private static String await(WireClient client) {
        return client.ask(
                "rpc.call",
                "commands",
                List.of(
                        Map.of(
                                "name", "a",
                                "function", "mpreg.echo",
                                "args", List.of(Map.of("$event", "mpreg.queue.q.enqueued")))));
    }

    private static Object result(WireClient client, String id) {
        return ((Map<?, ?>) client.replyTo(id).get("results")).get("a");
    }

    @Test
    void onlyViewersAndTheSenderSeeThePayload() {
        WireClient ann = node.connect("ann");
        WireClient eve = node.connect("eve", "mpreg-viewer", "mpreg-client");
        bob.ok("queue.create", "queue", "q");
        String anns = await(ann);
        String eves = await(eve);
        String bobs = await(bob);
        bob.ok("queue.send", "queue", "q", "payload", "secret");
        assertThat(result(ann, anns)).isEqualTo(Map.of());
        assertThat(result(eve, eves)).isEqualTo("secret");
        assertThat(result(bob, bobs)).isEqualTo("secret");
    }
}
