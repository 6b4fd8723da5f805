package io.mpreg.wire.rpc;

/** The operation that each RPC client of a node has for a caller who can see its own outbox. */
public interface ArrivedRequests {

    /** Cancels a request that a node has, and does not look for a start that is on its way. */
    boolean cancelArrived(String requestId);
}
