package io.mpreg.api.cdi.transaction;

import io.mpreg.api.cdi.outbox.DatabaseCall;
import io.mpreg.api.spi.BeforeBody;
import io.mpreg.api.spi.RootCause;
import java.lang.reflect.Method;

/** The failure of a consumer's transaction before its method was called, as of the inbox. */
public final class MethodNotCalledException extends Exception {

    private static final long serialVersionUID = 1L;

    MethodNotCalledException(Exception cause, Method method) {
        super(RootCause.describe(cause), cause, true, false);
        // A locked row holds up only its own message.
        (DatabaseCall.isLockedOut(cause) ? BeforeBody.LOCK : BeforeBody.GUARD).note(this, method);
    }
}
