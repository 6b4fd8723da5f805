package io.mpreg.web.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.TaskProperties;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.wire.ws.CloseCode;
import io.mpreg.wire.ws.Opcode;
import jakarta.enterprise.concurrent.ManagedTask;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.WebConnection;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The events that a stream channel reports, and its close handshake. */
class StreamChannelTest {

    private final List<String> events = new ArrayList<>();

    /** The number of events at the end of each batch of frames. */
    private final List<Integer> together = new ArrayList<>();

    private final ArrayDeque<Runnable> due = new ArrayDeque<>();
    private final LibertyStream out = new LibertyStream(2 << 20);
    private final Input in = new Input();
    private final StreamChannel link = new StreamChannel();
    private boolean starting;
    private boolean given;
    private Runnable whileClosing = () -> {};

    private void open() {
        ScheduledExecutorService timer =
                fake(
                        ScheduledExecutorService.class,
                        (method, arguments) -> {
                            due.add((Runnable) arguments[0]);
                            return fake(
                                    ScheduledFuture.class,
                                    (called, with) -> due.remove((Runnable) arguments[0]));
                        });
        ChannelOptions options =
                new ChannelOptions("mpreg.v1.bin", true, 24 << 20, Duration.ofSeconds(10));
        link.configure(
                new StreamChannel.Setup(options, channel -> accept(), new ReadBuffers(), timer));
        link.init(new Connection());
    }

    private FrameReceiver accept() {
        FrameReceiver session =
                fake(
                        FrameReceiver.class,
                        (method, arguments) -> {
                            if (method.equals("together")) {
                                ((Runnable) arguments[0]).run();
                                together.add(events.size());
                                return null;
                            }
                            events.add(
                                    method
                                            + (arguments == null
                                                    ? ""
                                                    : arguments[0] instanceof byte[] bytes
                                                            ? " " + bytes.length
                                                            : " " + arguments[0]));
                            return null;
                        });
        if (starting) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "not yet");
        }
        return session;
    }

    @Test
    void aTimeoutOutlivesTheApplicationWhoseThreadHasSetIt() {
        open();

        link.close(CloseCode.TRY_LATER, "too slow");

        assertThat(due.remove())
                .isInstanceOfSatisfying(
                        ManagedTask.class,
                        task ->
                                assertThat(task.getExecutionProperties())
                                        .isEqualTo(TaskProperties.OUTLIVES_SUBMITTER));
    }

    @Test
    void batchesTheFramesOfOneRead() {
        open();
        byte[] first = frame(Opcode.BINARY, new byte[100]);
        byte[] next = frame(Opcode.BINARY, new byte[50]);
        in.brings(ByteBuffer.allocate(first.length + next.length).put(first).put(next).array());
        in.brings(frame(Opcode.BINARY, new byte[10]));
        assertThat(events).containsExactly("frame 100", "frame 50", "frame 10");
        assertThat(together).containsExactly(2, 3);
    }

    @Test
    void bringsFramesAndPongsToTheSessionAndAnswersPings() {
        open();
        in.brings(frame(Opcode.BINARY, new byte[100]), frame(Opcode.PING, new byte[] {7}));
        in.brings(frame(Opcode.PONG, new byte[0]));
        assertThat(events).containsExactly("frame 100", "pong");
        assertThat(out.read(100)).containsExactly(0x80 | Opcode.PONG, 1, 7);
    }

    @Test
    void aProbeIsAnsweredByThePongWithItsPayload() {
        open();
        link.probe(() -> events.add("read"));
        byte[] ping = out.read(100);

        in.brings(frame(Opcode.PONG, new byte[Long.BYTES]));
        in.brings(frame(Opcode.PONG, Arrays.copyOfRange(ping, 2, ping.length)));

        assertThat(events).containsExactly("pong", "read", "pong");
    }

    @Test
    void answersAClosingFrameAndGivesTheConnectionBack() {
        open();
        in.brings(frame(Opcode.CLOSE, new byte[] {3, (byte) 0xE9}));
        assertThat(out.read(100)).containsExactly(0x80 | Opcode.CLOSE, 2, 3, 0xE9);
        assertThat(events).containsExactly("closed closed by the client with 1001");
        assertThat(given).isTrue();
    }

    @Test
    void answersAnInvalidCloseFrameWithAProtocolError() {
        open();
        in.brings(frame(Opcode.CLOSE, new byte[] {(byte) 0xAC, (byte) 0xD6}));
        byte[] said = out.read(200);
        assertThat((said[2] & 0xFF) << Byte.SIZE | (said[3] & 0xFF)).isEqualTo(1002);
        assertThat(events).hasSize(1);
        due.remove().run();
        assertThat(given).isTrue();
    }

    @Test
    void closesOnAnInvalidFrameAndIgnoresLaterInput() {
        open();
        in.brings(new byte[] {(byte) 0xC2, (byte) 0x80, 0, 0, 0, 0});
        byte[] said = out.read(200);
        assertThat((said[2] & 0xFF) << Byte.SIZE | (said[3] & 0xFF)).isEqualTo(1002);
        in.brings(frame(Opcode.BINARY, new byte[100]));
        assertThat(events).hasSize(1);
        assertThat(events.get(0)).contains("extension");
        assertThat(given).as("the other end has time to answer").isFalse();
        due.remove().run();
        assertThat(given).isTrue();
    }

    @Test
    void cutsReasonsBetweenCharacters() {
        open();
        link.close(CloseCode.POLICY, "\u00E4".repeat(100));
        byte[] said = out.read(200);
        assertThat(said[1]).isEqualTo((byte) (2 + 123));
        String reason = new String(said, 4, said.length - 4, StandardCharsets.UTF_8);
        assertThat(reason).isEqualTo("\u00E4".repeat(60) + "...");
    }

    @Test
    void saysThatTheNodeIsNotReady() {
        starting = true;
        open();
        byte[] said = out.read(200);
        assertThat((said[2] & 0xFF) << Byte.SIZE | (said[3] & 0xFF)).isEqualTo(1013);
        in.brings(frame(Opcode.BINARY, new byte[100]));
        assertThat(events).isEmpty();
    }

    @Test
    void givesTheConnectionBackAtOnceWhenTheApplicationStops() {
        open();
        link.close(CloseCode.GOING_AWAY, "stopping");
        assertThat(given).isTrue();
        assertThat(due).isEmpty();
    }

    @Test
    void interruptsAContainerThatHangsInItsClose() {
        open();
        whileClosing =
                () -> {
                    List.copyOf(due).forEach(Runnable::run);
                    events.add("interrupted " + Thread.currentThread().isInterrupted());
                };
        link.close(CloseCode.GOING_AWAY, "stopping");
        assertThat(Thread.interrupted()).as("the stopping thread afterwards").isFalse();
        assertThat(events).containsExactly("interrupted true");
    }

    @Test
    void failsOnSendTimeout() {
        open();
        Channel.Sent sent =
                fake(
                        Channel.Sent.class,
                        (method, arguments) -> {
                            events.add(method);
                            return null;
                        });
        for (int i = 0; i < 18; i++) {
            link.send(new byte[60_000], sent);
        }
        assertThat(events).hasSize(18).containsOnly("sent");
        link.send(new byte[60_000], sent);
        assertThat(events).as("more than who does not read gets").hasSize(18);
        due.remove().run();
        assertThat(events).contains("failed java.io.IOException: a frame could not be sent");
        assertThat(given).isTrue();
    }

    @Test
    void withThreadsOfItsOwnItSendsAllWithoutAPong() {
        open();
        ArrayDeque<Runnable> own = new ArrayDeque<>();
        link.blockOn(own::add, () -> 0);
        Channel.Sent sent = fake(Channel.Sent.class, (method, arguments) -> events.add(method));
        byte[] message = new byte[1000];
        int messages = 2000;
        for (int i = 0; i < messages; i++) {
            Arrays.fill(message, (byte) i);
            link.send(message.clone(), sent);
            assertThat(own).hasSizeLessThan(2);
            while (!own.isEmpty()) {
                own.remove().run();
            }
            assertThat(out.read(1 << 20)).as("message %s", i).containsSequence(message);
        }
        assertThat(events).hasSize(messages).containsOnly("sent");
    }

    @Test
    void withThreadsOfItsOwnItSendsNoPadding() {
        open();
        ArrayDeque<Runnable> own = new ArrayDeque<>();
        link.blockOn(own::add, () -> 0);
        byte[] message = new byte[40_000];
        link.send(message, fake(Channel.Sent.class, (method, arguments) -> null));
        while (!own.isEmpty()) {
            own.remove().run();
        }
        assertThat(out.read(1 << 20)).hasSizeBetween(message.length, message.length + 32);
    }

    @Test
    void withThreadsOfItsOwnTheSenderStillNeverBlocks() {
        open();
        ArrayDeque<Runnable> own = new ArrayDeque<>();
        link.blockOn(own::add, () -> 0);
        Channel.Sent sent = fake(Channel.Sent.class, (method, arguments) -> null);
        for (int i = 0; i < 3000 && !out.hasWaited(); i++) {
            link.send(new byte[1000], sent);
            assertThat(out.hasWaited()).as("on the sender's thread").isFalse();
            while (!own.isEmpty()) {
                own.remove().run();
            }
        }
        assertThat(out.hasWaited()).as("on its own thread").isTrue();
    }

    @Test
    void endsTheSessionWithTheConnection() throws Exception {
        open();
        in.listener.onAllDataRead();
        assertThat(events).hasSize(1);
        assertThat(events.get(0)).contains("cut the connection");
        assertThat(given).isTrue();
    }

    /* Masked with zeros, so that it stays as it is. */
    private static byte[] frame(int opcode, byte[] payload) {
        return ByteBuffer.allocate(6 + payload.length)
                .put((byte) (0x80 | opcode))
                .put((byte) (0x80 | payload.length))
                .putInt(0)
                .put(payload)
                .array();
    }

    private final class Connection implements WebConnection {

        @Override
        public ServletInputStream getInputStream() {
            return in;
        }

        @Override
        public ServletOutputStream getOutputStream() {
            return out;
        }

        @Override
        public void close() {
            whileClosing.run();
            given = true;
        }
    }

    private static final class Input extends ServletInputStream {

        private ReadListener listener;
        private byte[] there = {};

        void brings(byte[]... frames) {
            try {
                for (byte[] frame : frames) {
                    there = frame;
                    listener.onDataAvailable();
                }
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public boolean isFinished() {
            return false;
        }

        @Override
        public boolean isReady() {
            return there.length > 0;
        }

        @Override
        public void setReadListener(ReadListener events) {
            listener = events;
        }

        @Override
        public int read() {
            throw new AssertionError("one by one");
        }

        @Override
        public int read(byte[] into, int from, int length) {
            int size = Math.min(length, there.length);
            System.arraycopy(there, 0, into, from, size);
            there = Arrays.copyOfRange(there, size, there.length);
            return size;
        }
    }

    private interface Answers {
        Object to(String method, Object[] arguments);
    }

    private static <T> T fake(Class<T> type, Answers answers) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (self, method, arguments) -> answers.to(method.getName(), arguments)));
    }

    @AfterEach
    void verifyStream() {
        out.verify();
    }
}
