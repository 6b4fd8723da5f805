package io.mpreg.engine.session.core;

import io.mpreg.wire.Fields;

/**
 * One operation of the client protocol.
 *
 * @param <H> the handler that it runs on
 */
@FunctionalInterface
public interface ProtocolOperation<H> {

    /**
     * Executes or starts a request.
     *
     * @param answer receives the reply, now or later
     * @throws RuntimeException to reply with an error
     */
    void run(H handler, Fields fields, PendingReply answer);
}
