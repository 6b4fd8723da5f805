package io.mpreg.wire.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.DeferredOperation;
import java.util.Map;

/** The operations that each transaction client of a node has for an outbox. */
public interface RelayClient {
    /**
     * Checks an operation before it becomes a row. A node that is not current, as one without its
     * majority, does not wait: it checks rights and sizes, and leaves the rest to the relay.
     *
     * @return false if the node is not current
     */
    boolean checkRow(DeferredOperation operation);

    /**
     * Delivers rows, and returns the refusals by operation id. All other rows have reached their
     * targets. A refusal also refuses the later rows that {@link OutboxOrder} names.
     */
    Map<Ulid, MpregException> relay(RowDelivery delivery);
}
