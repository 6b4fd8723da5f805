package io.mpreg.wire.bin;

/** A malformed binary frame. The message gives the position and the reason. */
public final class BinaryException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public BinaryException(String message) {
        super(message);
    }
}
