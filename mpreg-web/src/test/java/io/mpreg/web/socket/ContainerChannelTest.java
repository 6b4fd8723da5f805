package io.mpreg.web.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import jakarta.websocket.RemoteEndpoint;
import jakarta.websocket.SendHandler;
import jakarta.websocket.SendResult;
import jakarta.websocket.Session;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The choice between asynchronous and blocking sends. */
class ContainerChannelTest {

    private static final byte[] SMALL = new byte[100];

    /** The calls to the container, in order. */
    private final List<String> sent = new ArrayList<>();

    private final ArrayDeque<ByteBuffer> pings = new ArrayDeque<>();
    private final List<Integer> bufferLimits = new ArrayList<>();
    private boolean prompt;
    private @Nullable SendHandler inFlight;
    private int through;

    @Test
    void raisesTheContainersLimitsAboveALargeFrameLimit() {
        int maxFrame = 100 << 20;
        new ContainerChannel(
                        socket(), new ChannelOptions("p", true, maxFrame, Duration.ofSeconds(1)))
                .open(channel -> fake(FrameReceiver.class, (called, with) -> null));
        assertThat(bufferLimits).hasSize(2).allMatch(limit -> limit > maxFrame);
    }

    @Test
    void leavesAllToAContainerThatSendsAtOnce() {
        prompt = true;
        ContainerChannel link = link();
        for (int i = 0; i < 10; i++) {
            send(link, SMALL);
        }
        assertThat(sent.stream().distinct().toList()).isEqualTo(List.of("later"));
        assertThat(through).isEqualTo(10);
    }

    @Test
    void writesSmallFramesItselfWhereTheContainerQueues() {
        ContainerChannel link = link();
        for (int i = 0; i < 6; i++) {
            send(link, SMALL);
        }
        send(link, new byte[Headroom.MAX_INLINE_FRAME + 1]);
        assertThat(sent)
                .isEqualTo(List.of("later", "later", "later", "now", "now", "now", "later"));
        assertThat(through).isEqualTo(7);
    }

    @Test
    void neverBlocksWhereThatOnlyWaitsForAnotherThread() {
        ContainerChannel link =
                new ContainerChannel(
                        socket(),
                        new ChannelOptions("p", true, 1 << 20, Duration.ofSeconds(1)),
                        false);
        for (int i = 0; i < 10; i++) {
            send(link, SMALL);
        }
        assertThat(sent).containsOnly("later");
    }

    @Test
    void queuesForOneThatDoesNotReadAndWritesAgainWhenItHas() {
        ContainerChannel link = link();
        int frames = Headroom.LIMIT / SMALL.length + 10;
        for (int i = 0; i < frames; i++) {
            send(link, SMALL);
        }
        assertThat(sent.get(sent.size() - 1)).isEqualTo("later");
        assertThat(pings.size()).isEqualTo(1);
        link.pong(Objects.requireNonNull(pings.poll()));
        send(link, SMALL);
        assertThat(sent.get(sent.size() - 1)).isEqualTo("now");
    }

    @Test
    void withThreadsOfItsOwnItLeavesNothingToTheContainersThreads() {
        ContainerChannel link = link();
        for (int i = 0; i < 3; i++) {
            send(link, SMALL);
        }
        sent.clear();
        link.blockOn(
                task -> {
                    sent.add("own thread");
                    task.run();
                },
                () -> 0);
        send(link, SMALL);
        assertThat(sent).containsExactly("now");
        for (int i = 0; i < Headroom.LIMIT / SMALL.length; i++) {
            send(link, SMALL);
        }
        assertThat(sent).doesNotContain("later").endsWith("own thread", "now");
    }

    @Test
    void aProbeIsAnsweredOnceByThePongOfItsPingOrALaterOne() {
        prompt = true;
        ContainerChannel link = link();
        List<String> proofs = new ArrayList<>();
        link.ping();
        link.probe(() -> proofs.add("read"));
        link.ping();

        link.pong(pings.remove());
        assertThat(proofs).isEmpty();
        link.pong(pings.getLast());
        assertThat(proofs).containsExactly("read");
        link.ping();
        link.pong(pings.getLast());

        assertThat(proofs).containsExactly("read");
    }

    private void send(ContainerChannel link, byte[] frame) {
        int before = through;
        link.send(
                frame,
                new Channel.Sent() {
                    @Override
                    public void sent() {
                        through++;
                    }

                    @Override
                    public void failed(String reason) {
                        throw new AssertionError(reason);
                    }
                });
        SendHandler waiting = inFlight;
        if (waiting != null) {
            assertThat(through).isEqualTo(before);
            inFlight = null;
            waiting.onResult(new SendResult());
        }
        assertThat(through).isEqualTo(before + 1);
    }

    private RemoteEndpoint.Async later() {
        return fake(
                RemoteEndpoint.Async.class,
                (method, arguments) -> {
                    if (method.equals("sendBinary")) {
                        sent.add("later");
                        SendHandler handler = (SendHandler) arguments[1];
                        if (prompt) {
                            handler.onResult(new SendResult());
                        } else {
                            inFlight = handler;
                        }
                    }
                    return null;
                });
    }

    private RemoteEndpoint.Basic now() {
        return fake(
                RemoteEndpoint.Basic.class,
                (method, arguments) -> {
                    if (method.equals("sendPing")) {
                        pings.add((ByteBuffer) arguments[0]);
                    } else {
                        sent.add("now");
                    }
                    return null;
                });
    }

    private ContainerChannel link() {
        ContainerChannel link =
                new ContainerChannel(
                        socket(),
                        new ChannelOptions("mpreg.v1.bin", true, 24 << 20, Duration.ofSeconds(10)));
        assertThat(link.open(channel -> fake(FrameReceiver.class, (called, with) -> null)))
                .isTrue();
        return link;
    }

    private Session socket() {
        return fake(
                Session.class,
                (method, arguments) ->
                        switch (method) {
                            case "setMaxTextMessageBufferSize", "setMaxBinaryMessageBufferSize" ->
                                    bufferLimits.add((Integer) arguments[0]);
                            case "getAsyncRemote" -> later();
                            case "getBasicRemote" -> now();
                            default -> null;
                        });
    }

    private interface Answers {
        @Nullable Object to(String method, Object[] arguments);
    }

    private static <T> T fake(Class<T> type, Answers answers) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (self, method, arguments) -> answers.to(method.getName(), arguments)));
    }
}
