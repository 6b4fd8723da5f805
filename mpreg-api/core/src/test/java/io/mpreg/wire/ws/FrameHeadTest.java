package io.mpreg.wire.ws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class FrameHeadTest {

    private static final int[] SIZES = {0, 1, 125, 126, 65_535, 65_536, 1 << 24};

    private static byte[] bytes(int... values) {
        byte[] bytes = new byte[values.length];
        for (int i = 0; i < values.length; i++) {
            bytes[i] = (byte) values[i];
        }
        return bytes;
    }

    private static FrameHeadDecoder decoded(FrameHeadDecoder decoder, byte[] head)
            throws ProtocolViolation {
        assertThat(decoder.take(head, 0, head.length)).isEqualTo(head.length);
        assertThat(decoder.isComplete()).isTrue();
        return decoder;
    }

    private static String refused(FrameHeadDecoder decoder, int... head) {
        ProtocolViolation violation =
                catchThrowableOfType(
                        ProtocolViolation.class, () -> decoder.take(bytes(head), 0, head.length));
        assertThat(violation.closeCode()).isEqualTo(CloseCode.PROTOCOL_ERROR);
        return violation.getMessage();
    }

    @Test
    void aServersHeadIsAsShortAsItsLengthAllows() throws Exception {
        for (int size : SIZES) {
            byte[] head = FrameHead.of(Opcode.BINARY, size);
            assertThat(head).hasSize(size < 126 ? 2 : size < 1 << 16 ? 4 : 10);
            assertThat(FrameHead.bytes(size)).isEqualTo(head.length);
            FrameHeadDecoder decoder = decoded(FrameHeadDecoder.ofServer(), head);
            assertThat(decoder.payload()).isEqualTo(size);
            assertThat(decoder.opcode()).isEqualTo(Opcode.BINARY);
            assertThat(decoder.isLast()).isTrue();
        }
    }

    @Test
    void aHeadMayArriveByteByByte() throws Exception {
        byte[] head = FrameHead.of(Opcode.TEXT, 70_000);
        FrameHeadDecoder decoder = FrameHeadDecoder.ofServer();
        for (int i = 0; i < head.length; i++) {
            assertThat(decoder.isComplete()).isFalse();
            assertThat(decoder.take(head, i, i + 1)).isEqualTo(i + 1);
        }
        assertThat(decoder.isComplete()).isTrue();
        assertThat(decoder.payload()).isEqualTo(70_000);
    }

    @Test
    void aClientsFrameIsMaskedAndCanBeUnmaskedInPieces() throws Exception {
        FrameMasker masker = new FrameMasker();
        for (int size : SIZES) {
            byte[] array = new byte[FrameHead.MAX_BYTES + size];
            Arrays.fill(array, FrameHead.MAX_BYTES, array.length, (byte) 7);
            ByteBuffer frame = masker.encode(Opcode.BINARY, array, size);
            byte[] sent = new byte[frame.remaining()];
            frame.get(sent);

            FrameHeadDecoder decoder = FrameHeadDecoder.ofClient();
            int at = decoder.take(sent, 0, sent.length);
            assertThat(decoder.payload()).isEqualTo(size).isEqualTo(sent.length - at);
            int cut = at + size / 3;
            Mask.apply(sent, at, cut, decoder.key());
            Mask.apply(sent, cut, sent.length, Mask.keyAfter(decoder.key(), cut - at));
            byte[] expected = new byte[size];
            Arrays.fill(expected, (byte) 7);
            assertThat(Arrays.copyOfRange(sent, at, sent.length)).isEqualTo(expected);
        }
    }

    @Test
    void controlFramesMayStandBetweenTheFramesOfAMessage() throws Exception {
        FrameHeadDecoder decoder = FrameHeadDecoder.ofServer();
        int[] heads = {0x02, 0x89, 0x00, 0x8A, 0x80};
        for (int head : heads) {
            decoded(decoder, bytes(head, 0)).next();
            assertThat(decoder.isWithinMessage()).isEqualTo(head != 0x80);
        }
    }

    @Test
    void refusesFramesThatNoClientOrServerMaySend() throws Exception {
        assertThat(refused(FrameHeadDecoder.ofServer(), 0xC2, 0)).contains("extension");
        assertThat(refused(FrameHeadDecoder.ofServer(), 0x82, 0x80, 1, 2, 3, 4)).contains("mask");
        assertThat(refused(FrameHeadDecoder.ofClient(), 0x82, 0)).contains("mask");
        assertThat(refused(FrameHeadDecoder.ofServer(), 0x83, 0)).contains("opcode 3");
        assertThat(refused(FrameHeadDecoder.ofServer(), 0x09, 0)).contains("control frame");
        assertThat(refused(FrameHeadDecoder.ofServer(), 0x89, 126, 0, 126)).contains("125 bytes");
        assertThat(refused(FrameHeadDecoder.ofServer(), 0x80, 0)).contains("no message");
        assertThat(refused(FrameHeadDecoder.ofServer(), 0x82, 127, 0x80, 0, 0, 0, 0, 0, 0, 0))
                .contains("negative");
        FrameHeadDecoder within = FrameHeadDecoder.ofServer();
        decoded(within, bytes(0x02, 0)).next();
        assertThat(refused(within, 0x82, 0)).contains("before the last one ended");
    }
}
