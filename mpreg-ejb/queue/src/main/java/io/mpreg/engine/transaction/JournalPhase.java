package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.wire.transaction.OutboxOrder;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The first phase of {@code TransactionClient.deliver}, whose caller has no stamps. The ids of the
 * operations are stored atomically with their messages in this node's journal, and a message for
 * another store is parked there. So only this node recognises a repeat.
 *
 * @param self the id of this node
 * @param started the time at which this node started, in milliseconds since 1970
 * @param remember receives the reference of each note with its ids
 */
record JournalPhase(
        OperationRunner runner,
        DeferredSends store,
        Caller sender,
        String self,
        long started,
        BiConsumer<Long, List<Ulid>> remember)
        implements FirstPhase {

    /**
     * The time after the start whose operations count as older. It allows for a clock that is set.
     */
    private static final long START_MARGIN_MS = 60_000;

    /*
     * An operation is refused at once if a replicated
     * queue has no leader, or if the queue of an ordered message has no known owner. The outbox
     * relay tries again by itself, and a wait here would delay its other destinations.
     */
    @Override
    public AdmittedOperation admit(DeferredOperation operation, boolean besideGuaranteed) {
        AdmittedOperation admitted = runner.admit(sender, operation, besideGuaranteed);
        if (operation instanceof DeferredOperation.Invalidate invalidation) {
            // As a part of the batch's write, its refusal would fail all other operations.
            runner.invalidate(sender, invalidation);
        }
        try {
            for (DeferredSends.Reservation send : admitted.sends()) {
                lookForEarlier(operation, send);
                store.checkMajority(send, false);
                if (OutboxOrder.key(operation).isPresent()) {
                    store.checkOwner(send);
                }
            }
        } catch (MpregException e) {
            admitted.release();
            throw e;
        }
        return admitted;
    }

    /*
     * A node of 0.5.0 did not force a message on its way to replicas. After a power loss it can
     * lack the id of an operation that they have. So they look for each one from before the start
     * among this node's last sends. That takes a fixed queue, and a message id that no other
     * operation has.
     */
    private void lookForEarlier(DeferredOperation operation, DeferredSends.Reservation send) {
        if (operation instanceof DeferredOperation.Send
                && send.messageId().equals(operation.id())
                && operation.id().millis() <= started + START_MARGIN_MS
                && store.isReplicated(send.name())) {
            send.deposited(self);
        }
    }

    @Override
    public int store(List<AdmittedOperation> admitted, Refusals refusals) {
        write(admitted, refusals);
        return 0;
    }

    private void write(List<AdmittedOperation> admitted, Refusals refusals) {
        List<Ulid> done =
                admitted.stream()
                        .filter(
                                one ->
                                        !one.sends().isEmpty()
                                                || !OperationRunner.isDispatched(one.operation()))
                        .map(
                                one ->
                                        one.progress().hasNames()
                                                ? DeliveredIds.namesId(one.operation())
                                                : one.operation().id())
                        .toList();
        if (done.isEmpty()) {
            return;
        }
        long ref;
        try {
            ref =
                    runner.store(
                            sender,
                            admitted.stream().filter(one -> !one.sends().isEmpty()).toList(),
                            TransactionNotes.delivered(DeliveredIds.source(sender), done),
                            0,
                            Durability.OS,
                            refusals::add);
        } catch (MpregException e) {
            if (e.code() == ErrorCode.PAYLOAD_TOO_LARGE) {
                storeSingly(admitted, refusals, e);
                return;
            }
            throw e;
        }
        remember.accept(ref, done);
    }

    /* A message that is too large for the journal must not hold up the others. */
    private void storeSingly(
            List<AdmittedOperation> admitted, Refusals refusals, MpregException tooLarge) {
        if (admitted.size() == 1) {
            refusals.add(admitted.get(0).operation(), tooLarge);
            return;
        }
        for (AdmittedOperation one : admitted) {
            try {
                write(List.of(one), refusals);
            } catch (MpregException e) {
                refusals.add(one.operation(), e);
            }
        }
    }
}
