package io.mpreg.client.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.Request;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.transaction.BranchForms;
import io.mpreg.wire.transaction.BranchForms.LastPart;
import io.mpreg.wire.transaction.BranchForms.Part;
import io.mpreg.wire.transaction.TransactionForms;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;

/**
 * Sends the whole work of transactions, in as many requests as it needs. It remembers the latest
 * ones whose outcome it has not learnt, because their repetition may reach another node.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class WorkRequests {
    private static final int MAX_UNANSWERED = 65_536;

    /** The approximate size of the JSON of an acknowledgement without its two names. */
    private static final int ACKNOWLEDGEMENT_BYTES = 80;

    private final Connection connection;
    private final AtomicLong stages = new AtomicLong();

    /** Transaction ids and Xids, oldest first. Guarded by this. */
    private final Set<Object> unanswered = new LinkedHashSet<>();

    WorkRequests(Connection connection) {
        this.connection = connection;
    }

    /** Sends work under an id, and waits for the answer to its last part. */
    <I, Q> void send(
            Operation<Q, Nothing> op, I id, TransactionWork work, BiFunction<I, LastPart, Q> last) {
        boolean repeated = begin(id);
        Parts parts = new Parts();
        boolean complete = false;
        try {
            work.acknowledgements().forEach(parts::add);
            work.operations().forEach(parts::add);
            complete = true;
            parts.send(op, last.apply(id, new LastPart(parts.part(), parts.staged, repeated)));
        } catch (MpregException e) {
            boolean untouched = !repeated && (!complete || precedesTheWork(e));
            if (untouched || TransactionClient.isRolledBack(e)) {
                answered(id);
                throw BranchForms.rolledBack(e);
            }
            throw e;
        }
        answered(id);
    }

    /* The node marks the refusals of the work itself; a conflict is about an earlier request. */
    private static boolean precedesTheWork(MpregException e) {
        return e.code() != ErrorCode.CONFLICT
                && (e instanceof MpregRequestException
                        || e instanceof MpregAccessException
                        || e instanceof MpregLimitException);
    }

    private synchronized boolean begin(Object id) {
        boolean repeated = !unanswered.add(id);
        if (unanswered.size() > MAX_UNANSWERED) {
            Iterator<Object> oldest = unanswered.iterator();
            oldest.next();
            oldest.remove();
        }
        return repeated;
    }

    /** Notes that the outcome of some work is known. */
    synchronized void answered(Object id) {
        unanswered.remove(id);
    }

    /** The part that is being filled. A full one is sent ahead. */
    private final class Parts {
        private final List<DeferredOperation> operations = new ArrayList<>();
        private final List<RawJson> encoded = new ArrayList<>();
        private final List<Acknowledgement> acknowledgements = new ArrayList<>();
        private long stage;
        private long bytes;
        int staged;

        void add(Acknowledgement one) {
            makeRoom(ACKNOWLEDGEMENT_BYTES + one.queue().length() + one.delivery().length());
            acknowledgements.add(one);
        }

        void add(DeferredOperation operation) {
            RawJson json = new RawJson(TransactionForms.DEFERRED.toBytes(operation));
            makeRoom(json.utf8().length);
            operations.add(operation);
            encoded.add(json);
        }

        private void makeRoom(int size) {
            if (bytes > 0 && bytes + size > RemoteTransactions.REQUEST_BYTES) {
                stage = stage == 0 ? stages.incrementAndGet() : stage;
                send(BranchForms.STAGE, part());
                staged += operations.size() + acknowledgements.size();
                operations.clear();
                encoded.clear();
                acknowledgements.clear();
                bytes = 0;
            }
            bytes += size;
        }

        /* The operations join the request as the JSON that was measured. */
        Part part() {
            return new Part(stage, List.of(), acknowledgements);
        }

        <Q> void send(Operation<Q, Nothing> op, Q withoutOperations) {
            Request request =
                    Request.of(op, withoutOperations).with("operations", List.copyOf(encoded));
            RemoteTransactions.send(connection, op, request, List.copyOf(operations));
        }
    }
}
