package io.mpreg.engine.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.gate.TicketSettings;
import io.mpreg.engine.gate.Tickets;
import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** No operation ended a session, an opened breaker still pushed, and one user took all tickets. */
class RevocationTest {
    private final SessionNode node = new SessionNode();
    private final WireClient ann = node.connect("ann", "mpreg-operator");
    private final WireClient operator = node.connect("otto", "mpreg-operator");
    private final Object id = ann.ok("hello").get("session");
    private final Tickets<String> tickets =
            new Tickets<>(new TicketSettings(Duration.ofSeconds(5), 10), node.time, new Random(1));

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void anOperatorEndsOneSessionOrAllOfAUser() {
        WireClient second = node.connect("ann");
        node.sessions.onUserEnded(tickets::revoke);
        String ticket = tickets.issue("ann", "ann");
        assertThat(operator.ok("session.list", "user", "ann", "limit", 1))
                .containsEntry("total", 2L)
                .asString()
                .contains(id.toString());
        operator.ok("session.end", "session", id, "reason", "left");
        assertThat(ann.closeReason).endsWith("left");
        assertThat(second.closeCode).isZero();
        assertThat(operator.ok("session.end", "user", "ann")).containsEntry("ended", 1L);
        assertThat(second.closeCode).isEqualTo(1008);
        assertThat(tickets.redeem(ticket)).isEmpty();
        assertThat(operator.error("session.end", "session", id)).isEqualTo("MPREG-1404");
        assertThat(operator.error("session.end")).isEqualTo("MPREG-1400");
        operator.ok("session.end", "user", "otto");
        assertThat(node.openSessions()).isZero();
    }

    @Test
    void anOpenedBreakerHoldsPushesUntilAnotherUserResetsIt() {
        ann.ok("subscribe", "patterns", List.of("t"));
        ann.ok("queue.create", "queue", "q");
        ann.ok("queue.consume", "queue", "q");
        operator.ok("transport.breaker", "session", id, "action", "OPEN");
        List<Object> sent = new ArrayList<>();
        for (long i = 0; i < 500; i++) {
            operator.ok("publish", "topic", "t", "payload", i);
            sent.add(i);
        }
        operator.ok("queue.send", "queue", "q");
        for (WireClient own : List.of(ann, node.connect("ann", "mpreg-operator"))) {
            assertThat(own.error("transport.breaker", "session", id)).isEqualTo("MPREG-1403");
        }
        assertThat(ann.rest()).isEmpty();
        operator.ok("transport.breaker", "session", id);
        assertThat(ann.pushes("message").stream().map(push -> push.get("payload")).toList())
                .isEqualTo(sent);
        ann.push("delivery");
    }

    @Test
    void aUserGetsAShareOfTheTickets() {
        String first = tickets.issue("ann", "ann");
        assertThatThrownBy(() -> tickets.issue("ann", "ann"))
                .isInstanceOf(MpregLimitException.class);
        tickets.issue("bob", "bob");
        assertThat(tickets.redeem(first)).contains("ann");
        tickets.issue("ann", "ann");
        node.time.advance(Duration.ofSeconds(5));
        tickets.issue("ann", "ann");
    }
}
