package io.mpreg.wire.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import java.util.Map;

/** The operation that each transaction client of a node has for the relay of an outbox. */
public interface RelayClient {
    /**
     * Delivers rows, and returns the refusals by operation id. All other rows have reached their
     * targets. A refusal also refuses the later rows that {@link OutboxOrder} names.
     */
    Map<Ulid, MpregException> relay(RowDelivery delivery);
}
