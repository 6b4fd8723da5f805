package io.mpreg.wire.ws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FrameDecoderTest {

    private static final int MOST = 1 << 20;
    private static final int FINAL = 0x80;
    private static final int MASKED = 0x80;

    private int most = MOST;
    private long memory = Long.MAX_VALUE;
    private long held;

    private final List<String> got = new ArrayList<>();
    private final FrameDecoder decoder = decoder();

    private FrameDecoder decoder() {
        return new FrameDecoder(
                new FrameDecoder.Sink() {
                    @Override
                    public void message(byte[] bytes) {
                        got.add("message " + Arrays.hashCode(bytes));
                    }

                    @Override
                    public boolean reserve(long bytes) {
                        held = bytes;
                        return bytes <= memory;
                    }

                    @Override
                    public void skipped(byte[] beginning, long bytes) {
                        got.add("skipped " + bytes + " " + Arrays.hashCode(beginning));
                    }

                    @Override
                    public void control(int opcode, byte[] payload) {
                        got.add(opcode + " " + Arrays.hashCode(payload));
                    }
                },
                FrameHeadDecoder.ofClient(),
                "mpreg.v1.bin",
                Opcode.BINARY,
                most);
    }

    @Test
    void findsFramesHoweverTheyAreCut() throws Exception {
        for (int seed = 0; seed < 100; seed++) {
            got.clear();
            Random random = new Random(seed);
            List<String> expected = new ArrayList<>();
            byte[] stream = stream(random, expected);
            FrameDecoder one = decoder();
            for (int at = 0; at < stream.length; ) {
                int next =
                        Math.min(stream.length, at + 1 + random.nextInt(1 << random.nextInt(17)));
                one.take(stream, at, next);
                at = next;
            }
            assertThat(got).as("seed %d", seed).isEqualTo(expected);
        }
    }

    /* Messages, some in several frames, and control frames in between. */
    private static byte[] stream(Random random, List<String> expected) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < 20; i++) {
            byte[] message = new byte[random.nextInt(1 << random.nextInt(19))];
            random.nextBytes(message);
            int parts = 1 + random.nextInt(3);
            for (int part = 0; part < parts; part++) {
                int from = (int) ((long) message.length * part / parts);
                int to = (int) ((long) message.length * (part + 1) / parts);
                int opcode = part == 0 ? Opcode.BINARY : Opcode.CONTINUATION;
                int last = part == parts - 1 ? FINAL : 0;
                all.writeBytes(frame(last | opcode, Arrays.copyOfRange(message, from, to), random));
                if (last == 0 && random.nextBoolean()) {
                    byte[] ping = new byte[random.nextInt(126)];
                    random.nextBytes(ping);
                    all.writeBytes(frame(FINAL | Opcode.PING, ping, random));
                    expected.add(Opcode.PING + " " + Arrays.hashCode(ping));
                }
            }
            expected.add("message " + Arrays.hashCode(message));
        }
        return all.toByteArray();
    }

    private static byte[] frame(int first, byte[] payload, Random random) {
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        frame.write(first);
        int size = payload.length;
        if (size < 126) {
            frame.write(MASKED | size);
        } else {
            int bytes = size < 1 << 16 ? Short.BYTES : Long.BYTES;
            frame.write(MASKED | (bytes == Short.BYTES ? 126 : 127));
            for (int i = bytes - 1; i >= 0; i--) {
                frame.write((int) ((long) size >>> (Byte.SIZE * i)));
            }
        }
        byte[] key = new byte[4];
        random.nextBytes(key);
        frame.writeBytes(key);
        for (int i = 0; i < size; i++) {
            frame.write(payload[i] ^ key[i & 3]);
        }
        return frame.toByteArray();
    }

    @Test
    void reportsTheCloseCodeOfEachViolation() {
        refuses(CloseCode.PROTOCOL_ERROR, "extension", frame(FINAL | 0x40 | Opcode.BINARY, 1));
        refuses(CloseCode.PROTOCOL_ERROR, "mask", new byte[] {(byte) 0x82, 0, 0, 0, 0, 0});
        refuses(CloseCode.PROTOCOL_ERROR, "opcode 3", frame(FINAL | 3, 1));
        refuses(CloseCode.PROTOCOL_ERROR, "control", frame(Opcode.PING, 1));
        refuses(CloseCode.PROTOCOL_ERROR, "control", frame(FINAL | Opcode.PONG, 126));
        refuses(
                CloseCode.PROTOCOL_ERROR,
                "belongs to no message",
                frame(FINAL | Opcode.CONTINUATION, 1));
        refuses(
                CloseCode.PROTOCOL_ERROR,
                "before the last one ended",
                frame(Opcode.BINARY, 1),
                frame(FINAL | Opcode.BINARY, 1));
        refuses(CloseCode.UNSUPPORTED, "binary", frame(FINAL | Opcode.TEXT, 1));
        byte[] negative = new byte[14];
        Arrays.fill(negative, (byte) 0xFF);
        negative[0] = (byte) (FINAL | Opcode.BINARY);
        refuses(CloseCode.PROTOCOL_ERROR, "negative", negative);
    }

    @Test
    void skipsAnOversizedMessageAndContinues() throws ProtocolViolation {
        byte[] long1 = new byte[MOST + 1];
        new Random(5).nextBytes(long1);
        byte[] short1 = new byte[10];
        FrameDecoder decoder = decoder();
        for (byte[] frame :
                List.of(
                        frame(FINAL | Opcode.BINARY, long1, new Random(2)),
                        frame(FINAL | Opcode.BINARY, short1, new Random(3)),
                        frame(Opcode.BINARY, Arrays.copyOf(long1, MOST), new Random(4)),
                        frame(FINAL | Opcode.PING, new byte[3], new Random(4)),
                        frame(FINAL | Opcode.CONTINUATION, new byte[1], new Random(4)),
                        frame(FINAL | Opcode.BINARY, short1, new Random(3)))) {
            for (int at = 0; at < frame.length; at += 7) {
                decoder.take(frame, at, Math.min(at + 7, frame.length));
            }
        }
        String skipped =
                "skipped "
                        + (MOST + 1)
                        + " "
                        + Arrays.hashCode(
                                Arrays.copyOf(
                                        long1, Math.min(MOST + 1, FrameDecoder.PREFIX_BYTES)));
        String message = "message " + Arrays.hashCode(short1);
        assertThat(got).hasSize(5).startsWith(skipped, message).endsWith(message);
        assertThat(got.get(2)).startsWith(Opcode.PING + " ");
        assertThat(got.get(3)).startsWith("skipped " + (MOST + 1) + " ");
    }

    @Test
    void skipsAMessageWhenMemoryIsShort() throws ProtocolViolation {
        most = 10 << 20;
        memory = 1 << 20;
        byte[] payload = new byte[3 << 20];
        new Random(5).nextBytes(payload);
        FrameDecoder decoder = decoder();
        byte[] frame = frame(FINAL | Opcode.BINARY, payload, new Random(2));
        for (int at = 0; at < frame.length; at += 10_001) {
            decoder.take(frame, at, Math.min(at + 10_001, frame.length));
        }
        byte[] beginning = Arrays.copyOf(payload, FrameDecoder.PREFIX_BYTES);
        assertThat(got)
                .containsExactly("skipped " + payload.length + " " + Arrays.hashCode(beginning));
        assertThat(held).isZero();
        memory = Long.MAX_VALUE;
        decoder.take(frame, 0, frame.length);
        assertThat(got).endsWith("message " + Arrays.hashCode(payload));
        assertThat(held).isZero();
    }

    private static byte[] frame(int first, int size) {
        return frame(first, new byte[size], new Random(1));
    }

    private void refuses(int code, String reason, byte[]... frames) {
        FrameDecoder one = decoder();
        assertThatThrownBy(
                        () -> {
                            for (byte[] frame : frames) {
                                one.take(frame, 0, frame.length);
                            }
                        })
                .isInstanceOfSatisfying(
                        ProtocolViolation.class,
                        violation -> assertThat(violation.closeCode()).isEqualTo(code))
                .hasMessageContaining(reason);
    }

    @Test
    void takesTheLargestMessage() throws Exception {
        byte[] frame = frame(FINAL | Opcode.BINARY, MOST);
        decoder.take(frame, 0, frame.length);
        assertThat(got).containsExactly("message " + Arrays.hashCode(new byte[MOST]));
    }
}
