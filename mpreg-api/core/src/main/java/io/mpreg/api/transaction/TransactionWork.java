package io.mpreg.api.transaction;

import java.util.List;

/**
 * Everything that a transaction does: its operations, and the deliveries that it acknowledges.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @since 0.3
 */
public record TransactionWork(
        List<DeferredOperation> operations, List<Acknowledgement> acknowledgements) {
    public TransactionWork {
        operations = List.copyOf(operations);
        acknowledgements = List.copyOf(acknowledgements);
    }

    /** Returns whether there is nothing to do. */
    public boolean isEmpty() {
        return operations.isEmpty() && acknowledgements.isEmpty();
    }
}
