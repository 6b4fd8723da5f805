package io.mpreg.network.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.mpreg.config.NodeConfiguration;
import io.mpreg.ejb.cluster.Dialler;
import io.mpreg.ejb.federation.GuardedDials;
import io.mpreg.ejb.federation.LinkBreakers;
import io.mpreg.engine.federation.spi.FederationPort;
import io.mpreg.engine.federation.spi.LinkListener;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.network.User;
import io.mpreg.network.fabric.LoopbackEndpoint;
import io.mpreg.network.fabric.mesh.DialPolicy;
import io.mpreg.wire.bin.MessageType;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javax.net.ServerSocketFactory;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sockets carry frames both ways, show credentials, and fail one by one. */
class FederationSocketsTest {

    private final VirtualTime time = new VirtualTime();
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final Echo dialling = new Echo(null);
    private volatile User user = new User("eu", Set.of(User.FEDERATION_ROLE));
    private volatile boolean firstBreakerIsOpen;
    private Path token;
    private LoopbackEndpoint endpoint;
    private FederationSockets sockets;

    /** A listener that notes everything, and returns frames if it has a channel. */
    private final class Echo implements LinkListener, Channel.Sent {
        private final Channel back;

        Echo(Channel back) {
            this.back = back;
        }

        @Override
        public void frame(byte[] frame) {
            if (back == null) {
                heard.add(Arrays.toString(frame));
            } else {
                back.send(frame, this);
            }
        }

        @Override
        public void closed(String reason) {
            heard.add(reason);
        }

        @Override
        public void sent() {
            heard.add(back == null ? "sent" : "returned");
        }

        @Override
        public void failed(String reason) {
            heard.add("not sent");
        }
    }

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        token = Files.writeString(folder.resolve("token"), "first\n");
        FederationPort port =
                (FederationPort)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {FederationPort.class},
                                (self, accept, arguments) -> {
                                    heard.add("principal " + arguments[1]);
                                    return new Echo((Channel) arguments[0]);
                                });
        GuardedDials dials =
                new GuardedDials() {
                    @Override
                    public void dial1(DialPolicy.Attempt attempt) throws IOException {
                        if (firstBreakerIsOpen) {
                            throw new CircuitBreakerOpenException();
                        }
                        attempt.run();
                    }
                };
        Map<String, String> keys = Map.of("mpreg.federation.token-file", token.toString());
        sockets =
                new FederationSockets(
                        port,
                        NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key)))
                                .dialling(),
                        new LinkBreakers(dials, new Dialler()),
                        true,
                        true,
                        new Platform(time, time, Runnable::run, Thread::new));
        endpoint = new LoopbackEndpoint(ServerSocketFactory.getDefault());
    }

    @AfterEach
    void stop() throws IOException {
        sockets.close();
        endpoint.close();
    }

    private void serve() {
        endpoint.serve(channel -> sockets.accept(user, channel), Integer.MAX_VALUE);
    }

    private Channel dial(String cluster) {
        return sockets.dial(cluster, URI.create(endpoint.url()), dialling)
                .toCompletableFuture()
                .join();
    }

    private void hear(String text) {
        await().pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofMinutes(1))
                .until(() -> heard.contains(text));
    }

    @Test
    void framesCrossWithoutPaddingUntilTheServerPauses() {
        serve();
        Channel channel = dial("us");
        channel.send(new byte[] {MessageType.VERSION, MessageType.PADDING}, dialling);
        hear("sent");
        channel.send(new byte[] {7, 8}, dialling);
        hear("[7, 8]");
        assertThat(heard)
                .contains("principal eu")
                .filteredOn(text -> text.startsWith("["))
                .hasSize(1);
        sockets.pause(true);
        channel.send(new byte[1], dialling);
        hear("not sent");
        assertThatThrownBy(() -> dial("us")).hasMessageContaining("takes no more requests");
    }

    @Test
    void theTokenIsReadAtEachDial() throws IOException {
        serve();
        Files.writeString(token, "second");
        dial("us");
        assertThat(endpoint.lastRequest()).contains("Authorization: Bearer second\r\n");
        Files.delete(token);
        assertThatThrownBy(() -> dial("us"))
                .hasMessageContainingAll("mpreg.federation.token-file", "no readable file");
    }

    @Test
    void aLinkNeedsTheRoleAndEndsWithItsToken() {
        assertThatThrownBy(() -> sockets.accept(new User("eu", Set.of("mpreg-admin")), null))
                .hasMessageContaining("mpreg-federation");
        assertThat(sockets.refused()).isOne();
        user = new User("eu", user.roles(), Optional.of(time.instant().plusSeconds(60)));
        serve();
        dial("us").send(new byte[1], dialling);
        hear("[0]");
        time.advance(Duration.ofSeconds(60));
        hear("the token has expired");
    }

    @Test
    void anOpenBreakerStopsOnlyItsOwnLinkAndKeepsTheCause() {
        assertThatThrownBy(() -> dial("us")).hasMessageContaining("HTTP 404");
        firstBreakerIsOpen = true;
        serve();
        assertThatThrownBy(() -> dial("us")).hasMessageContaining("HTTP 404");
        IntStream.range(0, 14).forEach(other -> dial("c" + other));
        assertThat(sockets.breaker("us")).isEqualTo("OPEN");
        assertThat(sockets.breaker("c0")).isEqualTo("CLOSED");
        sockets.reset("us");
        dial("us");
        assertThat(sockets.breaker("us")).isEqualTo("CLOSED");
    }
}
