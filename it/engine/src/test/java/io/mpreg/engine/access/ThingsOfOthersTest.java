package io.mpreg.engine.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A user without a role could purge, cancel, read and replace what others had made. */
class ThingsOfOthersTest {
    private static final String DENIED = "MPREG-1403";
    private static final List<?> CALL = List.of(Map.of("name", "a", "function", "price.total"));

    private final SessionNode node = new SessionNode();
    private final WireClient ann = node.connect("ann");
    private final WireClient bob = node.connect("bob");
    private final WireClient operator = node.connect("otto", "mpreg-operator");

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void queuesAndRegionsAreAdministeredByOwnersAndOperators() {
        Object[] fields = {"queue", "q", "region", "r", "key", "k", "patterns", List.of("t")};
        for (String op :
                List.of("queue.send", "queue.create", "queue.bind", "cache.put", "cache.region")) {
            ann.ok(op, fields);
            bob.ok(op, fields);
        }
        assertThat(bob.error("queue.bind", "queue", "q", "patterns", List.of("other")))
                .isEqualTo(DENIED);
        for (String op :
                List.of(
                        "queue.purge",
                        "queue.pause",
                        "queue.unbind",
                        "queue.dlq.purge",
                        "queue.delete",
                        "cache.region.remove")) {
            assertThat(bob.error(op, fields)).isEqualTo(DENIED);
            ann.ok(op, fields);
            operator.ok(op, fields);
        }
    }

    @Test
    void aFunctionBelongsToItsProvider() {
        ann.ok("rpc.register", "function", "price.total");
        for (WireClient other : List.of(bob, operator)) {
            assertThat(other.error("rpc.register", "function", "price.total", "version", "2"))
                    .isEqualTo(DENIED);
        }
        assertThat(
                        bob.error(
                                "subscribe",
                                "patterns",
                                List.of("#"),
                                "group",
                                "function price.total"))
                .isEqualTo(DENIED);
        for (WireClient allowed :
                List.of(node.connect("ann"), node.connect("root", "mpreg-admin"))) {
            allowed.ok("rpc.register", "function", "price.total");
            allowed.cut();
        }
        ann.cut();
        bob.ok("rpc.register", "function", "price.total");
    }

    @Test
    void aCallIsSeenAndCancelledByItsCallerAndOperators() {
        operator.ok("rpc.register", "function", "price.total");
        ann.ask("rpc.call", "requestId", "r", "commands", CALL, "progress", true);
        assertThat((List<?>) ann.ok("rpc.active").get("commands")).hasSize(1);
        assertThat((List<?>) bob.ok("rpc.active").get("commands")).isEmpty();
        assertThat(bob.error("rpc.cancel", "requestId", "r")).isEqualTo(DENIED);
        assertThat(operator.ok("rpc.cancel", "requestId", "r")).containsEntry("cancelled", true);
        assertThat(ann.ok("rpc.monitor", "commandId", "r:a")).containsKey("progress");
        assertThat(bob.ok("rpc.monitor", "commandId", "r:a")).doesNotContainKey("progress");
    }

    @Test
    void aRepeatedRequestIdDoesNotYieldTheResultOfAnotherUser() {
        operator.ok("rpc.register", "function", "price.total");
        for (WireClient caller : List.of(ann, bob)) {
            String id = caller.ask("rpc.call", "requestId", "r", "commands", CALL);
            operator.ok(
                    "rpc.return",
                    "invocation",
                    operator.push("rpc.invoke").get("invocation"),
                    "value",
                    1);
            caller.replyTo(id);
        }
    }

    @Test
    void cachedResultsAreInvalidatedButNeitherReadNorForged() {
        Object[] fields = {"region", "rpc.results", "key", "k"};
        assertThat(bob.error("cache.put", fields)).isEqualTo(DENIED);
        assertThat(bob.error("cache.get", fields)).isEqualTo(DENIED);
        bob.ok("cache.invalidate", fields);
    }
}
