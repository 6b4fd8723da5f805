package io.mpreg.api.cdi.transaction;

import io.mpreg.api.spi.RootCause;

/** The failure of a consumer's transaction before its method was called, as of the inbox. */
public final class MethodNotCalledException extends Exception {

    private static final long serialVersionUID = 1L;

    MethodNotCalledException(Exception cause) {
        super(RootCause.describe(cause), cause, false, false);
    }
}
