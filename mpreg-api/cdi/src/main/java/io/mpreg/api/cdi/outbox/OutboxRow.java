package io.mpreg.api.cdi.outbox;

import io.mpreg.api.MpregException;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.transaction.OutboxOrder;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A committed row of the outbox, whose body may be damaged. */
final class OutboxRow {

    /**
     * The part of a row that is cheap to read.
     *
     * @param created the value of {@code CREATED}, from which the takeover counts
     * @param size the bytes of the body; 0 if the database cannot tell
     */
    record Head(long sequence, String destination, long created, long size) {}

    final Head head;
    final Identity caller;
    private @Nullable DeferredOperation operation;
    private @Nullable MpregException damage;

    OutboxRow(Head head, Identity caller, byte[] body) {
        this.head = head;
        this.caller = caller;
        try {
            operation = DeferredOperation.fromBytes(body);
        } catch (MpregException e) {
            damage = e;
        }
    }

    /** Returns the reason why the body cannot be read, if there is one. */
    Optional<MpregException> damage() {
        return Optional.ofNullable(damage);
    }

    /** Returns the operation of a row without damage. */
    DeferredOperation operation() {
        return Objects.requireNonNull(operation);
    }

    Optional<String> orderingKey() {
        return Optional.ofNullable(operation).flatMap(OutboxOrder::key);
    }
}
