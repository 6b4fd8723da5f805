package io.mpreg.jcache.codec;

/** The finding that bytes are no value for this application. Its message gives the reason. */
final class UnreadableException extends Exception {
    private static final long serialVersionUID = 1L;

    UnreadableException(String reason) {
        super(reason, null, false, false);
    }
}
