package io.mpreg.jms.work;

import io.mpreg.api.Attachment;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.jms.feed.Received;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.link.Waits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The sends and deliveries of one transaction. The node learns of them with the commit or the
 * preparation.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class PendingWork {

    private static final int MAX_SENDS = 100_000;
    private static final long MAX_BYTES = 256L << 20;

    /** The time for which a commit with an unknown outcome is repeated. */
    private static final long PATIENCE_MS = 30_000;

    private static final long PAUSE_MS = 100;

    private final List<DeferredOperation> operations = new ArrayList<>();
    private final List<Received> seen = new ArrayList<>();
    private long bytes;

    void add(DeferredOperation operation) {
        int size = operation.payload().size();
        if (operations.size() == MAX_SENDS || bytes + size > MAX_BYTES) {
            throw MpregException.of(
                    ErrorCode.LIMIT_REACHED,
                    "a transaction keeps at most 100000 messages or 256 MiB; commit more often");
        }
        operations.add(operation);
        bytes += size;
    }

    void add(Received received) {
        seen.add(received);
    }

    TransactionWork work() {
        return new TransactionWork(
                operations, seen.stream().flatMap(one -> one.acknowledgement().stream()).toList());
    }

    /**
     * Commits in one phase. After a failure the deliveries are given back, which leaves those alone
     * that the commit may yet acknowledge.
     *
     * @throws MpregException for which {@link TransactionClient#isRolledBack} tells the outcome
     */
    void commit(ConnectionScope scope) {
        try {
            if (isLoneDelivery(scope)) {
                acknowledge(seen.get(0));
                return;
            }
            TransactionWork work = work();
            if (!work.isEmpty()) {
                Waits.despiteInterrupt(() -> execute(scope, work));
            }
        } catch (RuntimeException e) {
            rollBack("the commit failed");
            throw e;
        }
        forget();
    }

    /*
     * One acknowledgement is atomic by itself. Over a connection it needs a transaction anyway,
     * because only that can be repeated to learn the outcome after a break.
     */
    private boolean isLoneDelivery(ConnectionScope scope) {
        return operations.isEmpty()
                && seen.size() == 1
                && seen.get(0).acknowledgement().isPresent()
                && client(scope).attachment() == Attachment.SHARED;
    }

    private static void acknowledge(Received only) {
        if (!only.acknowledgeNow()) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "the delivery has timed out, or its consumer or queue has ended or moved;"
                            + " receive the message again",
                    Map.of(TransactionClient.ROLLED_BACK, true));
        }
    }

    private static void execute(ConnectionScope scope, TransactionWork work) {
        Ulid id = scope.operations().nextId();
        TransactionClient transactions = transactions(scope);
        long end = scope.threads().millis() + PATIENCE_MS;
        while (true) {
            try {
                transactions.execute(id, work);
                return;
            } catch (MpregException e) {
                if (TransactionClient.isRolledBack(e)
                        || !Waits.isAbsence(e)
                        || scope.threads().millis() >= end) {
                    throw e;
                }
            }
            try {
                Thread.sleep(PAUSE_MS);
            } catch (InterruptedException e) {
                throw Waits.interrupted(e);
            }
        }
    }

    static TransactionClient transactions(ConnectionScope scope) {
        return client(scope).transactions();
    }

    /** Returns the client; if there is none, the node has surely seen nothing of the work. */
    private static MpregClient client(ConnectionScope scope) {
        try {
            return scope.client();
        } catch (MpregException e) {
            throw MpregException.of(
                    e.code(),
                    String.valueOf(e.getMessage()),
                    Map.of(TransactionClient.ROLLED_BACK, true),
                    e);
        }
    }

    /** Lets go of the deliveries, which the node has taken over. */
    void forget() {
        seen.forEach(Received::forget);
    }

    /** Gives back the messages that were taken after these deliveries, which the node has freed. */
    void dropFollowers() {
        seen.forEach(Received::dropFollowers);
    }

    void rollBack(String reason) {
        Received.redeliver(seen, reason);
    }
}
