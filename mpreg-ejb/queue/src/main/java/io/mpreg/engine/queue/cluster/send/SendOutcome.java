package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one attempt to send: a receipt, a final refusal, or neither if the send is to be
 * repeated.
 *
 * @param uncertain true if a send that is to be repeated may have been stored
 */
record SendOutcome(
        @Nullable SendReceipt receipt, @Nullable MpregException refusal, boolean uncertain) {
    static final SendOutcome NOT_TAKEN = new SendOutcome(null, null, false);
    static final SendOutcome UNKNOWN = new SendOutcome(null, null, true);
    private static final int STORED = 0;
    private static final int DUPLICATE = 1;
    private static final int REFUSED = 2;
    private static final int OPEN = 3;
    private static final int APPENDED = 4;
    private static final List<Durability> LEVELS =
            List.of(Durability.DISK, Durability.OS, Durability.MEMORY);

    static SendOutcome of(SendReceipt receipt) {
        return new SendOutcome(receipt, null, false);
    }

    /**
     * Returns the outcome of a failure. The sender finds out by itself whether a closed queue has
     * moved or is deleted.
     */
    static SendOutcome of(MpregException failure, boolean begun) {
        boolean closed =
                failure.code() == ErrorCode.UNAVAILABLE || failure.code() == ErrorCode.NOT_FOUND;
        return new SendOutcome(null, closed ? null : failure, closed && begun);
    }

    /** Returns whether the owner may have the message. A write that has failed may survive. */
    boolean mayBeStored() {
        return receipt != null || uncertain || refusal instanceof MpregStorageException;
    }

    void write(BinaryWriter out) {
        if (receipt != null && !receipt.duplicate() && receipt.offset().isPresent()) {
            out.octet(APPENDED)
                    .octet(LEVELS.indexOf(receipt.durability()))
                    .number(receipt.offset().getAsLong());
        } else if (receipt != null) {
            out.octet(receipt.duplicate() ? DUPLICATE : STORED)
                    .octet(LEVELS.indexOf(receipt.durability()));
            if (receipt.duplicate()) {
                out.ulid(receipt.messageId()).text(receipt.correlationId());
            }
        } else if (refusal != null) {
            ErrorCodec.write(out.octet(REFUSED), refusal);
        } else {
            out.octet(OPEN).flag(uncertain);
        }
    }

    static SendOutcome read(BinaryReader in, QueueSend send) {
        return switch (in.octet()) {
            case STORED -> of(send.receipt(LEVELS.get(in.octet()), false));
            case APPENDED ->
                    of(send.receipt(LEVELS.get(in.octet()), false).withOffset(in.number()));
            case DUPLICATE -> {
                Durability level = LEVELS.get(in.octet());
                yield of(new SendReceipt(in.ulid(), in.text(), true, level));
            }
            case REFUSED -> of(ErrorCodec.read(in), false);
            default -> in.flag() ? UNKNOWN : NOT_TAKEN;
        };
    }
}
