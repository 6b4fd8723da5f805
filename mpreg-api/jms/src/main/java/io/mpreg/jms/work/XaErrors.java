package io.mpreg.jms.work;

import io.mpreg.api.MpregException;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.TransactionClient;
import javax.transaction.xa.XAException;

/** The exceptions of an XA resource. */
final class XaErrors {

    private XaErrors() {}

    static XAException of(int code, String message) {
        XAException error = new XAException(message);
        error.errorCode = code;
        return error;
    }

    static XAException of(int code, MpregException cause) {
        XAException error = of(code, cause.code().id() + ": " + cause.getMessage());
        error.initCause(cause);
        return error;
    }

    static XAException unknown(BranchId xid) {
        return of(XAException.XAER_NOTA, "branch " + xid + " is unknown");
    }

    static XAException flags(int flags) {
        return of(XAException.XAER_INVAL, "the flags " + flags + " are not valid here");
    }

    /** Returns the failure of a preparation or of a commit in one phase. */
    static XAException ofWork(MpregException cause) {
        return of(
                TransactionClient.isRolledBack(cause)
                        ? XAException.XA_RBROLLBACK
                        : XAException.XAER_RMFAIL,
                cause);
    }
}
