package io.mpreg.engine.session.core;

/**
 * Registers protocol operations by name.
 *
 * @param <H> the handler that the operations run on
 */
public interface OperationRegistry<H> {

    /** Registers an operation that may run on the thread that read its frame. */
    OperationRegistry<H> nonBlocking(String op, ProtocolOperation<H> operation);

    /** Registers an operation that may block or take long, and therefore runs on a worker. */
    OperationRegistry<H> blocking(String op, ProtocolOperation<H> operation);
}
