package io.mpreg.jcache.codec;

/** The finding that bytes are no value for this application. Its message gives the reason. */
final class UnreadableException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Whether only the filter stands in the way, so that other nodes may use the value. */
    final boolean refused;

    UnreadableException(String reason) {
        this(reason, false);
    }

    UnreadableException(String reason, boolean refused) {
        super(reason, null, false, false);
        this.refused = refused;
    }
}
