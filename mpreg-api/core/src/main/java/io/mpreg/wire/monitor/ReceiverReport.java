package io.mpreg.wire.monitor;

/**
 * The state of one method, channel or bean of an application that MPREG calls.
 *
 * @param kind such as {@code consumer} or {@code incoming channel}
 * @param name its class and method
 * @param reason the cause of the state; with {@code RUNNING}, that for which it has lost its
 *     transaction, or empty
 * @param troubleMs the time since it last ran; 0 while it does
 */
public record ReceiverReport(String kind, String name, State state, String reason, long troubleMs) {

    private static final int MAX_KIND = 40;
    private static final int MAX_TEXT = 500;

    /** The states of a receiver. */
    public enum State {
        /** It is registered, and takes work. */
        RUNNING,
        /** The node has not taken its registration yet. */
        WAITING,
        /** Something that it needs is away, or a call does not return. */
        PAUSED,
        /** It gets no more work until its application starts again. */
        ENDED
    }

    public ReceiverReport {
        kind = cut(kind, MAX_KIND);
        name = cut(name, MAX_TEXT);
        reason = cut(reason, MAX_TEXT);
    }

    static String cut(String text, int longest) {
        return text.codePointCount(0, text.length()) > longest
                ? text.substring(0, text.offsetByCodePoints(0, longest))
                : text;
    }
}
