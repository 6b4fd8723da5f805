package io.mpreg.wire.ws;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class CloseFrameTest {

    private static byte[] payload(int code, int... reason) {
        ByteBuffer out = ByteBuffer.allocate(Short.BYTES + reason.length).putShort((short) code);
        for (int next : reason) {
            out.put((byte) next);
        }
        return out.array();
    }

    private static int refused(byte[] payload) {
        return catchThrowableOfType(ProtocolViolation.class, () -> CloseFrame.decode(payload))
                .closeCode();
    }

    @Test
    void decodesEveryCodeThatMayBeSent() throws Exception {
        for (int code : new int[] {1000, 1001, 1002, 1003, 1007, 1011, 1014, 3000, 4999}) {
            assertThat(CloseFrame.decode(payload(code))).isEqualTo(new CloseFrame(code, ""));
        }
        assertThat(CloseFrame.decode(payload(1001, 'o', 0xC3, 0xA4)))
                .isEqualTo(new CloseFrame(1001, "o\u00E4"));
    }

    @Test
    void anEmptyFrameIsAnsweredWithTheNormalCode() throws Exception {
        CloseFrame empty = CloseFrame.decode(new byte[0]);
        assertThat(empty.code()).isEqualTo(CloseCode.NO_STATUS);
        assertThat(empty.answerCode()).isEqualTo(CloseCode.NORMAL);
        assertThat(empty.encode()).isEmpty();
    }

    @Test
    void refusesOtherCodesAndTextsThatAreNotUtf8() {
        assertThat(refused(new byte[1])).isEqualTo(1002);
        for (int code : new int[] {0, 999, 1004, 1005, 1006, 1015, 1016, 2999, 5000, 44_246}) {
            assertThat(refused(payload(code))).as("%d", code).isEqualTo(1002);
        }
        assertThat(refused(payload(1000, 0xC3))).isEqualTo(1007);
    }

    @Test
    void aLongReasonIsCutBetweenTwoCharacters() throws Exception {
        String fits = "x".repeat(123);
        assertThat(CloseFrame.fitted(fits)).isEqualTo(fits);
        for (int i = 0; i < 4; i++) {
            byte[] payload = new CloseFrame(1008, "x".repeat(i) + "\u20AC".repeat(60)).encode();
            assertThat(payload.length).isBetween(122, 125);
            assertThat(CloseFrame.decode(payload).reason())
                    .startsWith("x".repeat(i) + "\u20AC")
                    .endsWith("\u20AC...");
            assertThat(new String(payload, 2, payload.length - 2, UTF_8)).doesNotContain("\uFFFD");
        }
    }

    @Test
    void computesTheAcceptKeyOfTheStandardsExample() {
        assertThat(AcceptKey.of("dGhlIHNhbXBsZSBub25jZQ=="))
                .isEqualTo("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
    }
}
