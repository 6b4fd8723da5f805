package io.mpreg.jms.behaviour;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.jms.MpregConnectionFactory;
import io.mpreg.network.Peer;
import io.mpreg.network.SessionPort;
import io.mpreg.network.SocketSettings;
import io.mpreg.network.User;
import io.mpreg.network.tcp.TcpServer;
import io.mpreg.wire.tcp.Purpose;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class FactoryTest extends ProviderCase {

    /** Opens a TCP port of the node, and returns its URL. */
    private String listen() {
        Map<String, String> keys = Map.of("mpreg.transport.tcp", "127.0.0.1:0");
        var configuration = NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key)));
        SessionPort sessions =
                new SessionPort() {
                    @Override
                    public SocketSettings settings() {
                        return configuration.socket();
                    }

                    @Override
                    public FrameReceiver open(Peer peer, Channel channel) {
                        Caller caller = new Caller("tcp", "", Set.of(), Caller.Origin.REMOTE);
                        return node.node().sessions().open(caller, channel, Dialect.BINARY);
                    }

                    @Override
                    public Instant now() {
                        return Instant.now();
                    }

                    @Override
                    public Set<String> listedRoles() {
                        return Set.of();
                    }

                    @Override
                    public void refused(String address, User user, String cause) {}
                };
        var ports = new TcpServer.Ports(sessions, null, null, null, chain -> User.ANONYMOUS);
        TcpServer server = closing(new TcpServer(configuration.tcp(), node.platform(), ports));
        return "tcp://127.0.0.1:" + server.redirect(Purpose.CLIENT, User.ANONYMOUS).port();
    }

    @Test
    void aSerializedFactoryReachesItsNodeByItsUrl() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(new MpregConnectionFactory(listen()).clientId("shop"));
        }
        Object copy =
                new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
        send(ORDERS, "a");

        try (JMSContext context =
                ((ConnectionFactory) copy).createContext(JMSContext.SESSION_TRANSACTED)) {
            assertThat(context.getClientID()).isEqualTo("shop");
            context.createProducer().send(INVOICES, "for " + next(context.createConsumer(ORDERS)));
            context.commit();
        }

        assertThat(drain(INVOICES)).containsExactly("for a");
        assertThat(drain(ORDERS)).isEmpty();
    }

    @Test
    void aRefusedPasswordFailsTheCreationOfTheConnection() throws Exception {
        List<String> shown = new CopyOnWriteArrayList<>();
        HttpServer server =
                HttpServer.create(
                        new InetSocketAddress(
                                InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0),
                        0);
        server.createContext(
                "/",
                exchange -> {
                    shown.add(exchange.getRequestHeaders().getFirst("Authorization"));
                    exchange.sendResponseHeaders(401, -1);
                    exchange.close();
                });
        server.start();
        closing(() -> server.stop(0));
        String url = "ws://127.0.0.1:" + server.getAddress().getPort() + "/mpreg/ws";
        ConnectionFactory factory = new MpregConnectionFactory(url).user("preset", "other");

        assertThatThrownBy(() -> factory.createConnection("ann", "wrong"))
                .isInstanceOf(JMSSecurityException.class);

        byte[] login = "ann:wrong".getBytes(StandardCharsets.UTF_8);
        assertThat(shown).containsOnly("Basic " + Base64.getEncoder().encodeToString(login));
    }

    @Test
    void aGivenClientTakesNoPasswordAndOutlivesItsConnections() {
        RemoteMpregClient client = closing(node.remote("shop"));
        ConnectionFactory factory = new MpregConnectionFactory(client);

        assertThatThrownBy(() -> factory.createContext("ann", "secret"))
                .isInstanceOf(JMSSecurityRuntimeException.class);
        factory.createContext().close();

        client.queues().send("orders", "a");
        assertThat(drain(ORDERS)).containsExactly("a");
    }

    @Test
    void listenersRunOnGivenThreadsWhichOutliveTheConnection() throws Exception {
        ClientThreads threads = closing(ClientThreads.own());
        ConnectionFactory factory = Way.DIRECT.to(node).threads(threads);
        factory.createContext().close();
        CompletableFuture<String> thread = new CompletableFuture<>();
        send(ORDERS, "a");

        closing(factory.createContext())
                .createConsumer(ORDERS)
                .setMessageListener(message -> thread.complete(Thread.currentThread().getName()));

        assertThat(thread.get()).startsWith("mpreg-client-");
    }

    @Test
    void aSessionForQueuesRefusesTopics() throws JMSException {
        QueueConnection connection = closing(Way.DIRECT.to(node).createQueueConnection());
        QueueSession session = connection.createQueueSession(false, Session.AUTO_ACKNOWLEDGE);

        assertThatThrownBy(() -> session.createSharedConsumer(NEWS, "pool"))
                .isInstanceOf(jakarta.jms.IllegalStateException.class);
        assertThatThrownBy(() -> connection.createSession(4))
                .hasMessageContaining("no session mode");
    }
}
