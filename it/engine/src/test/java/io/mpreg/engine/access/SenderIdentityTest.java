package io.mpreg.engine.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Only the node names the user and the roles behind a message or a call, for as long as they hold.
 */
class SenderIdentityTest {
    private static final Map<String, String> FORGED =
            Map.of(
                    "Principal",
                    "ann",
                    " principal",
                    "ann",
                    "MPREG.Roles",
                    "boss",
                    Headers.ROLES,
                    "boss",
                    "roles",
                    "kept");

    private final SessionNode node = new SessionNode();

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void forgedHeadersAreDroppedInEverySpelling() {
        WireClient reader = node.connect();
        reader.ok("subscribe", "patterns", List.of("a"));
        reader.ok("publish", "topic", "a", "headers", FORGED);
        assertThat(reader.push("message").get("headers")).isEqualTo(Map.of("roles", "kept"));
        node.connect("bob", "clerk", "x,boss").ok("publish", "topic", "a", "headers", FORGED);
        assertThat(reader.push("message").get("headers"))
                .isEqualTo(Map.of("roles", "kept", "principal", "bob", Headers.ROLES, "clerk"));
        node.localTopics()
                .publish(
                        Publication.on("a")
                                .header("principal", "ann")
                                .header(Headers.ROLES, "boss"));
        assertThat(reader.push("message").get("headers")).isEqualTo(Map.of("principal", "ann"));
    }

    @Test
    void aRepeatedRequestIdDoesNotGetTheResultOfAnotherUser() {
        WireClient provider = node.connect();
        provider.ok("rpc.register", "function", "f");
        for (String user : List.of("ann", "bob")) {
            node.connect(user, "clerk")
                    .ask(
                            "rpc.call",
                            "requestId",
                            "same",
                            "commands",
                            List.of(Map.of("name", "c", "function", "f")));
            Map<String, Object> call = provider.push("rpc.invoke");
            assertThat(call)
                    .containsEntry("principal", user)
                    .containsEntry("roles", List.of("clerk"));
            provider.ok("rpc.return", "invocation", call.get("invocation"), "value", user);
        }
    }

    @Test
    void aSessionEndsWhenItsTokenExpires() {
        WireClient client = node.connect("bob");
        client.session.expireAt(node.time.instant().plusSeconds(5));
        node.time.advance(Duration.ofSeconds(4));
        client.ok("ping");
        node.time.advance(Duration.ofSeconds(1));
        node.settle();
        assertThat(client.closeCode).isEqualTo(1008);
        assertThat(client.closeReason).contains("expired");
        assertThat(node.openSessions()).isZero();
    }
}
