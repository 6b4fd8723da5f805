package io.mpreg.api.cdi.outbox;

import io.mpreg.api.cdi.outbox.CommitHistory.Commit;
import io.mpreg.api.cdi.outbox.CommitHistory.Item;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.monitor.ForgottenWork;
import io.mpreg.wire.monitor.ForgottenWork.Sent;
import io.mpreg.wire.monitor.ForgottenWork.Subject;
import io.mpreg.wire.transaction.OutboxOrder;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The work and the sends of one transaction, which its commit adds to the {@link CommitHistory}.
 *
 * <p><b>Threads.</b> Thread-safe, because any thread may end a transaction.
 */
public final class OpenCommit {

    private final CommitAudit audit;
    private final InstantSource clock;
    private final long expires;
    private final List<Item> items = new ArrayList<>(1);
    private final List<Sent> sent = new ArrayList<>(0);
    private String method = "";
    private int sends;
    private int numbered;
    private boolean ended;

    OpenCommit(CommitAudit audit, InstantSource clock, long expires) {
        this.audit = audit;
        this.clock = clock;
        this.expires = expires;
    }

    /** Adds a message or step that a method does in this transaction. */
    public synchronized void does(String receiver, Subject subject, ProofRow row) {
        method = receiver;
        items.add(new Item(subject, row));
    }

    /**
     * The origin of a send.
     *
     * @param work the row of the message or step for which it is sent
     * @param number its place among the sends of the transaction
     */
    public record Origin(ProofRow work, int number) {}

    /** Returns the origin of the next send; empty unless the transaction does one piece of work. */
    public synchronized Optional<Origin> nextOrigin() {
        return items.size() == 1
                ? Optional.of(new Origin(items.getFirst().row(), ++numbered))
                : Optional.empty();
    }

    /** Adds an operation that leaves with the commit. A needless invalidation does no harm. */
    public synchronized void sends(DeferredOperation operation) {
        if (!(operation instanceof DeferredOperation.Invalidate)) {
            sends++;
            if (!items.isEmpty() && sent.size() < ForgottenWork.MAX_SENT) {
                sent.add(describe(operation));
            }
        }
    }

    /** Takes an operation back. */
    public synchronized void withdraws(DeferredOperation operation) {
        if (!(operation instanceof DeferredOperation.Invalidate)) {
            sends--;
            sent.remove(describe(operation));
        }
    }

    private static Sent describe(DeferredOperation operation) {
        Object id =
                switch (operation) {
                    case DeferredOperation.Send one -> one.message().messageId().orElseThrow();
                    case DeferredOperation.SendVia one -> one.message().messageId().orElseThrow();
                    case DeferredOperation.Publish one ->
                            one.publication().messageId().orElseThrow();
                    default -> operation.id();
                };
        return new Sent(id.toString(), OutboxOrder.destination(operation));
    }

    /** Notes that the database has confirmed the commit. Only the first call counts. */
    public synchronized void committed() {
        if (ended) {
            return;
        }
        ended = true;
        if (!items.isEmpty()) {
            audit.add(
                    new Commit(
                            method,
                            clock.millis(),
                            expires,
                            List.copyOf(items),
                            List.copyOf(sent),
                            sends));
        } else if (sends > 0) {
            audit.addUnnamed();
        }
    }
}
