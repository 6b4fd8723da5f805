package io.mpreg.api.cdi.outbox;

import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.node.CarriedDeclaration;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.DeferredOperation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A committed row of the outbox, whose body may be damaged. */
final class OutboxRow {

    /**
     * The part of a row that is cheap to read.
     *
     * @param id the value of {@code ID}. A database that has lost commits can use a sequence number
     *     again
     * @param origin see {@link RowOrigin}
     * @param created the value of {@code CREATED}
     * @param size the bytes of the body; 0 if the database cannot tell
     */
    record Head(
            long sequence, String id, String origin, String destination, long created, long size) {

        Head at(long key) {
            return new Head(key, id, origin, destination, created, size);
        }

        boolean isOld() {
            return RowOrigin.isOld(origin);
        }
    }

    final Head head;
    final Identity caller;

    /** The queue that a strategy has chosen, as a negative {@code ATTEMPTS}; 0 for none. */
    int choice;

    private @Nullable RowBody content;
    private @Nullable MpregException damage;

    OutboxRow(Head head, Identity caller, byte[] body) {
        this.head = head;
        this.caller = caller;
        try {
            content = RowBody.fromBytes(body);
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
        return Objects.requireNonNull(content).operation();
    }

    List<CarriedDeclaration> declarations() {
        return content == null ? List.of() : content.declarations();
    }

    /** Returns the digest of its key, or {@link RowOrigin#NO_KEY}. */
    String key() {
        if (!head.isOld()) {
            return RowOrigin.key(head.origin);
        }
        return content == null ? RowOrigin.NO_KEY : RowOrigin.key(operation(), head.destination);
    }
}
