package io.mpreg.wire.tcp;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The text with which a TCP connection begins, and the node's answers to it. Each ends with an
 * empty line, so that an HTTP server refuses it at once instead of waiting for more.
 *
 * @param purpose the kind of peer
 * @param ticket the ticket of a {@link TcpRedirect}; empty for none
 */
public record Preface(Purpose purpose, String ticket) {

    /** The beginning of a preface of any version. */
    public static final String MAGIC = "MPREG/";

    public static final String END = "\r\n\r\n";
    public static final int MAX_BYTES = 1024;

    private static final String VERSION = MAGIC + 1;
    private static final String ADMITTED = "OK";

    public byte[] encode() {
        return line((purpose.word() + " " + ticket).strip());
    }

    /**
     * Decodes a preface. Further words and lines are left to later releases.
     *
     * @throws MpregException if the version or the purpose is unknown
     */
    public static Preface decode(String text) {
        String[] words = text.lines().findFirst().orElse("").split(" ", -1);
        if (!words[0].equals(VERSION)) {
            throw MpregException.of(ErrorCode.PROTOCOL, "the node speaks only " + VERSION);
        }
        for (Purpose purpose : Purpose.values()) {
            if (words.length > 1 && purpose.word().equals(words[1])) {
                return new Preface(purpose, words.length > 2 ? words[2] : "");
            }
        }
        throw MpregException.of(
                ErrorCode.PROTOCOL, "the purpose must be client, member or gateway");
    }

    /** Returns the answer after which frames follow. */
    public static byte[] admission() {
        return line(ADMITTED);
    }

    /** Returns the answer after which the node closes the connection. */
    public static byte[] refusal(MpregException cause) {
        return line(
                cause.code().id()
                        + " "
                        + String.valueOf(cause.getMessage()).replaceAll("[^ -~]", "?"));
    }

    /**
     * Returns the refusal in the first line of an answer, or empty for an admission.
     *
     * @throws ProtocolException if the line is not a node's
     */
    public static Optional<MpregException> refusalIn(String line) throws ProtocolException {
        String[] words = line.split(" ", 3);
        if (words.length < 2 || !words[0].startsWith(MAGIC)) {
            throw new ProtocolException(
                    (line.startsWith("HTTP/")
                                    ? "this is an HTTP port"
                                    : "the answer to the preface is invalid")
                            + "; use the port of mpreg.transport.tcp");
        }
        return words[1].equals(ADMITTED)
                ? Optional.empty()
                : Optional.of(
                        MpregException.of(
                                ErrorCode.of(words[1]).orElse(ErrorCode.UNAVAILABLE),
                                words[words.length - 1]));
    }

    private static byte[] line(String text) {
        return (VERSION + " " + text + END).getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns a description that omits the ticket. */
    @Override
    public String toString() {
        return "Preface[" + purpose + "]";
    }
}
