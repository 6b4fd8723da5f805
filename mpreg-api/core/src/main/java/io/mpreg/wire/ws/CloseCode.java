package io.mpreg.wire.ws;

/** Codes with which a connection is closed (RFC 6455, section 7.4). */
public final class CloseCode {

    public static final int NORMAL = 1000;
    public static final int GOING_AWAY = 1001;
    public static final int PROTOCOL_ERROR = 1002;

    /** The endpoint does not accept this type of data. */
    public static final int UNSUPPORTED = 1003;

    /** The closing frame had no code. Never sent. */
    public static final int NO_STATUS = 1005;

    /** A text is not valid UTF-8. */
    public static final int INVALID_TEXT = 1007;

    /** The endpoint's policy forbids the connection or the message. */
    public static final int POLICY = 1008;

    public static final int TOO_BIG = 1009;
    public static final int INTERNAL_ERROR = 1011;
    public static final int TRY_LATER = 1013;

    /** The client gives a connection up, and will come back on another. */
    public static final int RECONNECTING = 4000;

    private static final int LAST_ASSIGNED = 1014;
    private static final int FIRST_REGISTERED = 3000;
    private static final int LAST = 4999;

    private CloseCode() {}

    /** Returns whether a close frame may carry the code. */
    public static boolean isSendable(int code) {
        return (code >= NORMAL && code <= UNSUPPORTED)
                || (code >= INVALID_TEXT && code <= LAST_ASSIGNED)
                || (code >= FIRST_REGISTERED && code <= LAST);
    }
}
