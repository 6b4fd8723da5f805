package io.mpreg.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregUnavailableException;
import io.mpreg.engine.gate.TicketSettings;
import io.mpreg.engine.gate.Tickets;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.wire.tcp.TcpRedirect;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Behind a load balancer, one member issues a ticket and another gets the handshake. */
class ClusterTicketsTest {
    private static final User ANN =
            new User("änn", Set.of("mpreg-admin", "hr"), Optional.of(Instant.ofEpochSecond(99)));

    private SimulatedNodes nodes;
    private ClusterTickets a;
    private ClusterTickets b;
    private ClusterTickets c;

    @BeforeEach
    void start(@TempDir Path data) {
        nodes = new SimulatedNodes(1, data).inMemory().start("a", "b", "c");
        a = tickets("a");
        b = tickets("b");
        c = tickets("c");
    }

    private ClusterTickets tickets(String node) {
        return new ClusterTickets(
                new Tickets<>(
                        TicketSettings.defaults(),
                        nodes.network().time(),
                        new Random(node.hashCode())),
                nodes.node(node).cluster(),
                1);
    }

    @AfterEach
    void stop() {
        nodes.network().heal();
        nodes.close();
    }

    @Test
    void aTicketIsGoodOnceOnAnyMember() {
        for (ClusterTickets first : new ClusterTickets[] {a, b, c}) {
            String ticket = a.issue(ANN);
            assertThat(first.redeem(ticket)).contains(ANN);
            assertThat(a.redeem(ticket)).isEmpty();
            assertThat(b.redeem(ticket)).isEmpty();
            assertThat(c.redeem(ticket)).isEmpty();
        }
        User withoutToken = new User("bob", Set.of());
        assertThat(b.redeem(a.issue(withoutToken))).contains(withoutToken);
    }

    @Test
    void aMembersTicketFitsARedirectToTcp() throws Exception {
        String header =
                new TcpRedirect(false, 7400, ClusterTickets.forIssuer(a.issue(ANN))).encode();
        assertThat(a.redeemOwn(TcpRedirect.decode(header).ticket())).contains(ANN);
    }

    @Test
    void aTicketOfAnotherMemberExpires() {
        String ticket = a.issue(ANN);
        nodes.advance(a.lifetime());
        assertThat(b.redeem(ticket)).isEmpty();
    }

    @Test
    void aChangedTicketIsUnknown() {
        String ticket = a.issue(ANN);
        for (String node : new String[] {".b", ".c", ".gone", ".", ".a.a"}) {
            assertThat(b.redeem(ticket.replace(".a", node))).isEmpty();
        }
        assertThat(b.unchecked()).isZero();
    }

    @Test
    void aThreadThatMustNotBlockAsksNobody() {
        String ticket = a.issue(ANN);
        assertThat(b.redeemOwn(ticket)).isEmpty();
        assertThat(a.redeemOwn(ticket)).contains(ANN);
    }

    @Test
    void aSilentIssuerHoldsABoundedNumberOfThreadsAndRefusesNothing() {
        String ofC = c.issue(ANN);
        CompletableFuture<Optional<User>> second = new CompletableFuture<>();
        nodes.network().cut("a", "b");
        nodes.network()
                .time()
                .schedule(
                        Duration.ofMillis(100),
                        () -> second.completeAsync(() -> b.redeem(ofC), Runnable::run));

        assertThatThrownBy(() -> b.redeem(a.issue(ANN)))
                .isInstanceOf(MpregUnavailableException.class)
                .hasMessageContaining("node a, which issued it, did not answer");
        assertThatThrownBy(() -> second.getNow(Optional.empty()))
                .hasMessageContaining("too many handshakes wait");
        assertThat(b.unchecked()).isEqualTo(2);
        assertThat(b.redeem(ofC)).contains(ANN);
    }
}
