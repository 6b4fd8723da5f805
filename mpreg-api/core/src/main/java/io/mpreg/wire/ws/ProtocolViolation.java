package io.mpreg.wire.ws;

import java.io.IOException;

/** A breach of RFC 6455 by the other end, which ends the connection. Has no stack trace. */
public final class ProtocolViolation extends IOException {

    private static final long serialVersionUID = 1L;

    private final int closeCode;

    /** Creates a violation with its {@link CloseCode}. */
    public ProtocolViolation(int closeCode, String reason) {
        super(reason);
        this.closeCode = closeCode;
    }

    public int closeCode() {
        return closeCode;
    }

    /* Clients cause these at will: a stack trace would cost more than the frame. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
