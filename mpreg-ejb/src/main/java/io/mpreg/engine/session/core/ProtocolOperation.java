package io.mpreg.engine.session.core;

/**
 * Carries out one operation of the protocol.
 *
 * @param <H> the part of a session that it belongs to
 */
@FunctionalInterface
public interface ProtocolOperation<H> {

    /**
     * Carries a request out, or begins to.
     *
     * @param answer takes the reply, now or later
     * @throws RuntimeException what the reply should tell instead
     */
    void run(H handler, RequestFields fields, PendingReply answer);
}
