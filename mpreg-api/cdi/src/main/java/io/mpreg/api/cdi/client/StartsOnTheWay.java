package io.mpreg.api.cdi.client;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.spi.Backoff;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.wire.rpc.ArrivedRequests;
import io.mpreg.wire.text.LogText;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The immediate operations on a workflow whose start may not have reached the node. The node's
 * answer "unknown" counts only if it was given after the outbox had no such start, because a row
 * leaves the outbox after the node has stored it.
 */
record StartsOnTheWay(NodeTracker node, ApplicationTransactions transactions) {

    /** These pauses add up to about two seconds. */
    private static final Backoff PAUSES = new Backoff(2, 500);

    private static final int MAX_PAUSES = 11;

    /** Asks the node about a workflow, and from edition 0.6 waits briefly for a committed start. */
    <T> T ask(String workflow, Supplier<T> question, Predicate<T> isKnown) {
        T answer = question.get();
        return isKnown.test(answer) || !awaitsOutbox() ? answer : afterStart(workflow, question);
    }

    private boolean awaitsOutbox() {
        return transactions.hasOutbox()
                && node.application().settings().edition().has(EditionOption.STATUS_AWAITS_OUTBOX);
    }

    /**
     * Cancels a workflow now, or has the cancellation wait for a start of this application. The
     * node waits for the starts of others.
     */
    boolean cancel(String workflow) {
        RpcClient rpc = node.client().rpc();
        MpregUnavailableException doubt = null;
        try {
            if (rpc instanceof ArrivedRequests arrived && arrived.cancelArrived(workflow)) {
                return true;
            }
        } catch (MpregUnavailableException nodeIsSilent) {
            doubt = nodeIsSilent;
        }
        if (transactions.starts(workflow)) {
            transactions.deferCancellation(workflow);
            return true;
        }
        boolean committed = transactions.hasCommittedStart(workflow);
        // Only the workflow can tell whether a caller may cancel it.
        if (committed && node.actor().isNone() && keepCancellation(workflow)) {
            return true;
        }
        if (doubt != null) {
            throw doubt;
        }
        return committed ? afterStart(workflow, () -> rpc.cancel(workflow)) : rpc.cancel(workflow);
    }

    private boolean keepCancellation(String workflow) {
        try {
            node.client().rpc().submit(WorkflowFunctions.cancellation(workflow));
            return true;
        } catch (MpregUnavailableException | MpregLimitException cannotBeStoredNow) {
            return false;
        }
    }

    private <T> T afterStart(String workflow, Supplier<T> question) {
        for (int pauses = 0; transactions.hasCommittedStart(workflow); pauses++) {
            if (pauses == MAX_PAUSES) {
                throw MpregException.of(
                        ErrorCode.UNAVAILABLE,
                        "the start of workflow '"
                                + LogText.of(workflow)
                                + "' is committed, but still in the outbox; ask again, and see 'mpreg outbox ls' if that lasts",
                        Map.of("requestId", workflow));
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSES.millis(pauses)));
        }
        return question.get();
    }
}
