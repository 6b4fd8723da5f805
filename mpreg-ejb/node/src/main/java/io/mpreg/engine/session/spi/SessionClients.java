package io.mpreg.engine.session.spi;

import io.mpreg.engine.gate.Caller;

/** The factory of {@link SessionClient}s. */
@FunctionalInterface
public interface SessionClients {

    /** Creates a client that acts on behalf of the caller. */
    SessionClient client(Caller caller);
}
