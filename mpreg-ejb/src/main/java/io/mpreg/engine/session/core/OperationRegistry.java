package io.mpreg.engine.session.core;

import java.util.function.BiPredicate;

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

    /**
     * Registers an operation that runs on a worker if a test, which must not throw, says that the
     * request may block.
     */
    OperationRegistry<H> blockingIf(
            String op, BiPredicate<H, RequestFields> mayBlock, ProtocolOperation<H> operation);
}
