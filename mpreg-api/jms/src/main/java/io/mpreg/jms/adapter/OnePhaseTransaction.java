package io.mpreg.jms.adapter;

import io.mpreg.api.transaction.BranchId;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.LocalTransactionException;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * The transaction of a pooled connection whose factory is configured without XA: a branch that is
 * never prepared.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class OnePhaseTransaction implements jakarta.resource.spi.LocalTransaction {

    /** The node never sees it, and the connection has one transaction at a time. */
    private static final Xid XID = new BranchId(0, new byte[] {0}, new byte[] {0});

    private final XAResource resource;

    OnePhaseTransaction(XAResource resource) {
        this.resource = resource;
    }

    @Override
    public void begin() throws ResourceException {
        try {
            resource.start(XID, XAResource.TMNOFLAGS);
        } catch (XAException e) {
            throw failed(e);
        }
    }

    @Override
    public void commit() throws ResourceException {
        try {
            resource.end(XID, XAResource.TMSUCCESS);
            resource.commit(XID, true);
        } catch (XAException e) {
            throw failed(e);
        }
    }

    @Override
    public void rollback() throws ResourceException {
        try {
            resource.end(XID, XAResource.TMFAIL);
            resource.rollback(XID);
        } catch (XAException e) {
            // A failed commit has ended it.
            if (e.errorCode != XAException.XAER_NOTA) {
                throw failed(e);
            }
        }
    }

    private static ResourceException failed(XAException cause) {
        return new LocalTransactionException(cause.getMessage(), cause);
    }
}
