package io.mpreg.engine.session;

/**
 * Registers protocol operations by name.
 *
 * @param <H> the handler that the operations run on
 */
interface OperationRegistry<H> {

    /** Registers an operation that may run on the thread that read its frame. */
    OperationRegistry<H> nonBlocking(String op, Operation<H> operation);

    /** Registers an operation that may block or take long, and therefore runs on a worker. */
    OperationRegistry<H> blocking(String op, Operation<H> operation);
}
