package io.mpreg.wire.ws;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Content of a closing frame (RFC 6455, section 5.5.1).
 *
 * @param code one of {@link CloseCode}, {@link CloseCode#NO_STATUS} if the frame is empty
 * @param reason a text for people, empty if the frame has none
 */
public record CloseFrame(int code, String reason) {

    private static final int MAX_REASON = FrameHead.MAX_CONTROL - Short.BYTES;
    private static final String CUT = "...";

    /**
     * Decodes a payload.
     *
     * @throws ProtocolViolation if the code is incomplete or may not be sent, or the reason is not
     *     valid UTF-8
     */
    public static CloseFrame decode(byte[] payload) throws ProtocolViolation {
        if (payload.length == 0) {
            return new CloseFrame(CloseCode.NO_STATUS, "");
        }
        ByteBuffer in = ByteBuffer.wrap(payload);
        int code = payload.length < Short.BYTES ? 0 : Short.toUnsignedInt(in.getShort());
        if (!CloseCode.isSendable(code)) {
            throw new ProtocolViolation(
                    CloseCode.PROTOCOL_ERROR,
                    "the code of a closing frame is missing or not allowed");
        }
        try {
            String reason = StandardCharsets.UTF_8.newDecoder().decode(in).toString();
            return new CloseFrame(code, reason);
        } catch (CharacterCodingException e) {
            throw new ProtocolViolation(
                    CloseCode.INVALID_TEXT, "the reason in a closing frame is not valid UTF-8");
        }
    }

    /** Returns the code with which to answer this frame. */
    public int answerCode() {
        return code == CloseCode.NO_STATUS ? CloseCode.NORMAL : code;
    }

    /** Encodes the payload, truncating a long reason. */
    public byte[] encode() {
        if (code == CloseCode.NO_STATUS) {
            return new byte[0];
        }
        byte[] text = fitted(reason).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Short.BYTES + text.length)
                .putShort((short) code)
                .put(text)
                .array();
    }

    /** Truncates a reason at a character boundary to the 123 bytes that fit in a close frame. */
    public static String fitted(String reason) {
        byte[] utf8 = reason.getBytes(StandardCharsets.UTF_8);
        if (utf8.length <= MAX_REASON) {
            return reason;
        }
        int end = MAX_REASON - CUT.length();
        while ((utf8[end] & 0xC0) == 0x80) {
            end--;
        }
        return new String(utf8, 0, end, StandardCharsets.UTF_8) + CUT;
    }
}
