package io.mpreg.engine.session.core;

import io.mpreg.engine.session.spi.SessionClient;
import java.util.Optional;

/** The caller of an operation, and the node that serves it. */
public interface OperationContext {

    SessionHost host();

    SessionClient client();

    /** Returns the session of the request; empty for a call without a connection, as from REST. */
    Optional<SessionCore> session();
}
