package io.mpreg.engine.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.engine.queue.RelayedSends;
import io.mpreg.engine.queue.spi.client.PublicationProgress;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.transaction.DeliveryStamp;
import io.mpreg.wire.transaction.RowDelivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The first phase of a relay's delivery: its messages go straight to their queues, which recognise
 * a repeated row by its stamp.
 *
 * <p><b>Threads.</b> Used by the thread of its delivery.
 */
final class StampedPhase implements FirstPhase {

    /**
     * The time in which a delivery may begin second phases. No stamp fences those, and after a
     * longer pause of this node another relay may have delivered the rows.
     */
    private static final Duration TIME = Duration.ofSeconds(3);

    /** The most that a stamp may be ahead. It leaves room for higher numbers at all times. */
    private static final Duration MAX_LEAD = Duration.ofDays(36_500);

    private final OperationRunner runner;
    private final DeferredSends queues;
    private final Caller sender;
    private final RowDelivery delivery;
    private final Clock clock;
    private final Consumer<List<Ulid>> remember;
    private final long began;
    private RelayedSends sends;

    /**
     * Creates the phase.
     *
     * @param runner one that parks nothing
     * @param remember stores the ids of operations that only this node will recognise
     */
    StampedPhase(
            OperationRunner runner,
            DeferredSends queues,
            Caller sender,
            RowDelivery delivery,
            Clock clock,
            Consumer<List<Ulid>> remember) {
        if (delivery.stamp().number() >> DeliveryStamp.COUNTER_BITS
                > clock.millis() + MAX_LEAD.toMillis()) {
            throw MpregRequestException.field("stamp", "its number is over 100 years ahead");
        }
        this.runner = runner;
        this.queues = queues;
        this.sender = sender;
        this.delivery = delivery;
        this.clock = clock;
        this.remember = remember;
        this.began = clock.nanos();
        this.sends = queues.relayed(delivery.stamp());
    }

    @Override
    public AdmittedOperation admit(DeferredOperation operation, boolean besideGuaranteed) {
        AdmittedOperation admitted;
        Optional<List<String>> stored = storedChoice(operation);
        if (stored.isPresent()) {
            // Only the chosen queue can tell whether it has the row, even if it is full.
            admitted = runner.admitChosen(sender, operation, stored.get());
        } else {
            admitted = runner.admit(sender, operation, besideGuaranteed);
        }
        try {
            if (delivery.takenOver() && isLeftToItsNode(admitted)) {
                throw RowDelivery.tooEarly();
            }
            admitted.sends().forEach(sends::check);
            if (stored.isEmpty()) {
                requireStored(admitted);
            }
        } catch (MpregException e) {
            admitted.release();
            throw e;
        }
        if (operation instanceof DeferredOperation.Invalidate invalidation) {
            runner.invalidate(sender, invalidation);
        }
        // The progress begins empty, because a name may still miss a plain publication.
        return new AdmittedOperation(
                admitted.operation(), admitted.sends(), new PublicationProgress());
    }

    /* Each node has its own links to other clusters. Workflows are known by their ids. */
    private boolean isLeftToItsNode(AdmittedOperation admitted) {
        return !(admitted.operation() instanceof DeferredOperation.Invalidate)
                && (!sends.areCommon(admitted.sends())
                        || runner.isExported(sender, admitted.operation()));
    }

    /** Returns the queues of a row whose stored choice is still bound to its topic. */
    private Optional<List<String>> storedChoice(DeferredOperation operation) {
        Integer choice = delivery.choices().get(operation.id());
        if (choice == null || !runner.choosesQueue(operation)) {
            return Optional.empty();
        }
        List<String> bound = runner.bound(sender, (DeferredOperation.SendVia) operation);
        return lasting(bound.stream())
                .filter(queue -> choiceOf(queue) == choice)
                .min(String::compareTo)
                .map(
                        queue ->
                                bound.stream()
                                        .filter(
                                                one ->
                                                        one.equals(queue)
                                                                || TemporaryQueue.isTemporary(one))
                                        .toList());
    }

    /* A repeat must go to the same queue, so the row has the choice before any queue has the row. */
    private void requireStored(AdmittedOperation admitted) {
        DeferredOperation operation = admitted.operation();
        if (runner.choosesQueue(operation)) {
            lasting(admitted.sends().stream().map(DeferredSends.Reservation::name))
                    .findFirst()
                    .map(StampedPhase::choiceOf)
                    .filter(choice -> !choice.equals(delivery.choices().get(operation.id())))
                    .ifPresent(
                            choice -> {
                                throw RowDelivery.storeFirst(choice);
                            });
        }
    }

    private static Stream<String> lasting(Stream<String> queues) {
        return queues.filter(queue -> !TemporaryQueue.isTemporary(queue));
    }

    private static int choiceOf(String queue) {
        return queue.hashCode() | Integer.MIN_VALUE;
    }

    /**
     * Chooses for the rows behind one that waits for its choice, so that all are stored at once.
     */
    @Override
    public void waits(DeferredOperation operation, Refusals refusals) {
        MpregException earlier = refusals.byId.get(operation.id());
        if (earlier == null || RowDelivery.choice(earlier).isEmpty()) {
            return;
        }
        MpregException own = RowDelivery.behind(earlier);
        if (runner.choosesQueue(operation) && !delivery.choices().containsKey(operation.id())) {
            try {
                admit(operation, false).release();
            } catch (MpregException e) {
                own = RowDelivery.choice(e).isPresent() ? e : own;
            }
        }
        refusals.byId.put(operation.id(), own);
    }

    @Override
    public int store(List<AdmittedOperation> admitted, Refusals refusals) {
        runner.awaitEarlier(admitted);
        List<RelayedSends.Row> rows =
                admitted.stream().map(one -> sends.add(one.operation().id(), one.sends())).toList();
        sends.send();
        sends = queues.relayed(delivery.stamp());
        // A row that has reached its queues is done, unless its second phase would pass a refused
        // row.
        Refusals late = new Refusals(queues);
        List<Ulid> unrecognised = new ArrayList<>();
        int repeats = 0;
        for (int i = 0; i < rows.size(); i++) {
            RelayedSends.Row row = rows.get(i);
            AdmittedOperation one = admitted.get(i);
            DeferredOperation operation = one.operation();
            row.reached().forEach(one.progress()::reached);
            if (row.refusal().isPresent()) {
                late.add(operation, row.refusal().get());
                if (row.isDeclined() && delivery.choices().containsKey(operation.id())) {
                    late.byId.put(operation.id(), RowDelivery.withoutChoice(row.refusal().get()));
                }
            } else if (OperationRunner.isDispatched(operation)) {
                late.attempt(operation, () -> {});
                late.byId.computeIfPresent(
                        operation.id(), (id, earlier) -> RowDelivery.uncertain(earlier));
            } else if (!row.isRecognised()) {
                unrecognised.add(operation.id());
            } else if (row.isRepeat()) {
                repeats++;
            }
        }
        refusals.addAll(late);
        remember.accept(unrecognised);
        return repeats;
    }

    @Override
    public void checkTime() {
        if (clock.nanos() - began > TIME.toNanos()) {
            throw RowDelivery.again("the delivery has used up its time");
        }
    }
}
