package io.mpreg.engine.transaction;

import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.gate.Caller;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.transaction.BranchForms;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The description of a transaction whose work came in one call: a branch, or an atomic commit. It
 * outlives the notes of the operations.
 *
 * @param since the time of the preparation in milliseconds since 1970
 * @param node the id of this node at that time, under which the deliveries are held
 * @param xid empty for an atomic commit
 * @param digest tells a repetition from other work under the same id
 */
record TransactionHead(
        Ulid id,
        Caller sender,
        long since,
        String node,
        Optional<BranchId> xid,
        int operations,
        int acknowledgements,
        int digest,
        List<String> targets) {

    /** The stored form, so the names of the components must not change. */
    static final Form<TransactionHead> FORM =
            Form.builder(TransactionHead.class).with(BranchId.class, BranchForms.XID).build();

    static TransactionHead of(
            Ulid id,
            Caller sender,
            long since,
            String node,
            Optional<BranchId> xid,
            TransactionWork work) {
        return new TransactionHead(
                id,
                sender,
                since,
                node,
                xid,
                work.operations().size(),
                work.acknowledgements().size(),
                digest(work),
                PreparedOperations.listed(
                        Stream.concat(
                                work.acknowledgements().stream().map(Acknowledgement::queue),
                                work.operations().stream().map(DeferredOperation::target))));
    }

    /** Returns the id of a branch's transaction, which every node derives from the Xid. */
    static Ulid idOf(BranchId xid) {
        try {
            ByteBuffer hash =
                    ByteBuffer.wrap(
                            MessageDigest.getInstance("SHA-256")
                                    .digest(xid.toString().getBytes(StandardCharsets.US_ASCII)));
            return new Ulid(hash.getLong(), hash.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    private static int digest(TransactionWork work) {
        long sum = 0;
        for (DeferredOperation operation : work.operations()) {
            sum = 31 * (31 * sum + operation.id().high()) + operation.id().low();
        }
        for (Acknowledgement one : work.acknowledgements()) {
            sum = 31 * (31 * sum + one.messageId().low()) + one.delivery().hashCode();
        }
        return Long.hashCode(sum);
    }

    boolean isBranch() {
        return xid.isPresent();
    }

    /** Returns whether another head stands for the same work. */
    boolean isRepeatedBy(TransactionHead other) {
        return xid.equals(other.xid) && digest == other.digest;
    }
}
