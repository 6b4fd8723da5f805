package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.engine.queue.spi.client.PublicationProgress;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.transaction.OutboxOrder;
import io.mpreg.wire.transaction.RowDelivery;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Delivers operations that have committed elsewhere, once each. A {@link FirstPhase} gives their
 * messages to the queues. The second phase publishes and submits, and this node stores its ids
 * after it.
 *
 * <p><b>Threads.</b> Thread-safe. A delivery waits for a concurrent one that has one of its
 * operations.
 */
final class OutboxDeliveries {
    /** The operations of one write; their ids fit into a record of the smallest journal. */
    private static final int BATCH = 200;

    final LongAdder delivered = new LongAdder();
    final LongAdder duplicates = new LongAdder();
    private final OperationRunner runner;
    private final OperationRunner direct;
    private final DeferredSends store;
    private final DeliveredIds ids;
    private final EarlyCommits early;
    private final TransactionMembers members;
    private final Clock clock;
    private final long started;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();
    private final Set<Ulid> inFlight = new HashSet<>();

    /**
     * Creates the deliveries.
     *
     * @param direct a runner that parks nothing
     */
    OutboxDeliveries(
            TransactionServices services, OperationRunner direct, DeliveredIds ids, Clock clock) {
        this.runner = services.runner();
        this.direct = direct;
        this.store = services.store();
        this.early = services.early();
        this.members = services.members();
        this.ids = ids;
        this.clock = clock;
        this.started = clock.millis();
    }

    /** Delivers operations that only this node will recognise, and returns the refusals by id. */
    Map<Ulid, MpregException> deliver(Caller sender, List<? extends DeferredOperation> operations) {
        return deliver(
                sender,
                operations,
                new JournalPhase(
                        runner,
                        store,
                        sender,
                        members.self(),
                        started,
                        (ref, done) -> remember(ref, DeliveredIds.source(sender), done)));
    }

    /** Delivers the rows of a relay, and returns the refusals by id. */
    Map<Ulid, MpregException> relay(Caller sender, RowDelivery delivery) {
        return deliver(
                sender,
                delivery.operations(),
                new StampedPhase(
                        direct,
                        store,
                        sender,
                        delivery,
                        clock,
                        done -> note(DeliveredIds.source(sender), done)));
    }

    private Map<Ulid, MpregException> deliver(
            Caller sender, List<? extends DeferredOperation> operations, FirstPhase phase) {
        Refusals refusals = new Refusals(store);
        for (int from = 0; from < operations.size(); from += BATCH) {
            Map<Ulid, DeferredOperation> batch = new LinkedHashMap<>();
            operations
                    .subList(from, Math.min(operations.size(), from + BATCH))
                    .forEach(one -> batch.putIfAbsent(one.id(), one));
            List<AdmittedOperation> admitted = new ArrayList<>();
            claim(batch.keySet());
            try {
                List<DeferredOperation> known =
                        admit(sender, batch.values(), phase, admitted, refusals);
                int repeats = phase.store(admitted, refusals);
                dispatch(sender, admitted, phase, refusals);
                duplicates.add(repeats);
                delivered.add(
                        admitted.stream().filter(one -> !refusals.has(one.operation())).count()
                                - repeats);
                refuseParked(phase instanceof JournalPhase ? batch.values() : known, refusals);
            } finally {
                admitted.forEach(AdmittedOperation::release);
                unclaim(batch.keySet());
            }
        }
        return refusals.byId;
    }

    void remember(long ref, String source, List<Ulid> done) {
        store.removeNotes(ids.add(ref, source, done), Durability.MEMORY);
    }

    /** Admits operations, and returns those whose first phase this node remembers. */
    private List<DeferredOperation> admit(
            Caller sender,
            Collection<DeferredOperation> operations,
            FirstPhase phase,
            List<AdmittedOperation> admitted,
            Refusals refusals) {
        Set<String> undeclared = early.undeclared(sender.application());
        boolean guaranteed = OperationRunner.hasGuaranteed(operations);
        boolean yields = members.mayBeOutvoted();
        List<DeferredOperation> known = new ArrayList<>(0);
        for (DeferredOperation one : operations) {
            boolean stored =
                    ids.contains(one.id())
                            || (one instanceof DeferredOperation.Publish
                                    && (ids.contains(DeliveredIds.namesId(one))
                                            || ids.contains(DeliveredIds.begunId(one))));
            if (stored) {
                known.add(one);
            }
            if (yields && !(one instanceof DeferredOperation.Invalidate)) {
                // A row that stayed with this node would hold up its partner's rows of the same
                // key.
                refusals.add(
                        one,
                        MpregException.of(
                                ErrorCode.UNAVAILABLE,
                                "this node has no majority; deliver it again later, or through the other node of the pair",
                                Map.of("yields", true)));
            } else if (OperationRunner.isDispatched(one) ? ids.contains(dispatchId(one)) : stored) {
                duplicates.increment();
            } else if (EarlyCommits.target(one).filter(undeclared::contains).isPresent()) {
                refusals.add(
                        one,
                        RowDelivery.tooEarly(
                                "a queue, binding or receiver from the application's startup is yet to be made; deliver it again later"));
            } else {
                refusals.attempt(
                        one,
                        () ->
                                admitted.add(
                                        stored
                                                ? runner.resume(sender, one, progress(one))
                                                : phase.admit(one, guaranteed)));
                if (!stored && refusals.isHeldBack(one)) {
                    phase.waits(one, refusals);
                }
            }
        }
        return known;
    }

    /*
     * Refuses an operation whose message still waits on this node to be forwarded, in two cases, so
     * that its row stays in the sender's outbox. A message for a replicated queue must first reach
     * a majority. One with an ordering key must reach the queue's owner, because other servers send
     * the key's next row as soon as this row is gone. The relay delivers a refused row again, and
     * the repeat is recognised as a duplicate.
     */
    private void refuseParked(Collection<DeferredOperation> operations, Refusals refusals) {
        Map<Ulid, String> queues =
                store.unconfirmed(
                        () -> messageIds(operations.stream()),
                        () -> messageIds(operations.stream().filter(OutboxDeliveries::isOrdered)));
        for (DeferredOperation one : operations) {
            String queue = messageId(one).map(queues::get).orElse(null);
            if (queue != null && !refusals.byId.containsKey(one.id())) {
                refusals.add(
                        one,
                        MpregException.of(
                                ErrorCode.UNAVAILABLE,
                                "only this node has the message so far, because queue '"
                                        + queue
                                        + "' is full or out of reach; deliver it again later",
                                Map.of("queue", queue, "uncertain", true)));
            }
        }
    }

    private static Set<Ulid> messageIds(Stream<DeferredOperation> operations) {
        return operations.flatMap(one -> messageId(one).stream()).collect(Collectors.toSet());
    }

    private static boolean isOrdered(DeferredOperation operation) {
        return OutboxOrder.key(operation).isPresent();
    }

    private static Optional<Ulid> messageId(DeferredOperation operation) {
        return switch (operation.kind()) {
            case SEND -> ((DeferredOperation.Send) operation).message().messageId();
            case SEND_VIA -> ((DeferredOperation.SendVia) operation).message().messageId();
            case PUBLISH -> ((DeferredOperation.Publish) operation).publication().messageId();
            case INVALIDATE, CALL -> Optional.empty();
        };
    }

    private void dispatch(
            Caller sender, List<AdmittedOperation> admitted, FirstPhase phase, Refusals refusals) {
        // After a transient refusal, Refusals rejects every further operation for the same target,
        // to keep their order. The operations here precede those refused at admission, and must not
        // fail because of them. So collect the refusals of the dispatch separately.
        Refusals late = new Refusals(store);
        List<Ulid> done = new ArrayList<>();
        for (AdmittedOperation one : admitted) {
            DeferredOperation operation = one.operation();
            if (OperationRunner.isDispatched(operation)
                    && !refusals.byId.containsKey(operation.id())) {
                late.attempt(
                        operation,
                        () -> {
                            phase.checkTime();
                            runner.dispatch(sender, operation, one.progress());
                            done.add(dispatchId(operation));
                        });
            }
        }
        List<Ulid> steps = new ArrayList<>(0);
        for (AdmittedOperation one : admitted) {
            MpregException refusal = late.byId.get(one.operation().id());
            if (refusal != null) {
                refusals.add(one.operation(), interrupted(one, refusal, steps));
            }
        }
        noteSteps(steps);
        note(DeliveredIds.source(sender), done);
    }

    private void note(String source, List<Ulid> done) {
        if (!done.isEmpty()) {
            long ref = DeferredSends.NO_NOTE;
            try {
                ref =
                        store.putNotes(
                                        List.of(TransactionNotes.delivered(source, done)),
                                        Durability.OS)[0];
            } finally {
                remember(ref, source, done);
            }
        }
    }

    private void noteSteps(List<Ulid> steps) {
        for (int from = 0; from < steps.size(); from += BATCH) {
            try {
                note(DeliveredIds.STEPS, steps.subList(from, Math.min(steps.size(), from + BATCH)));
            } catch (MpregException full) {
                // The rows are refused anyway, and their steps count until the next restart.
            }
        }
    }

    /** Adds the new steps of a publication to a list. Its refusal says if it has had an effect. */
    private MpregException interrupted(
            AdmittedOperation one, MpregException refusal, List<Ulid> steps) {
        DeferredOperation operation = one.operation();
        List<String> made = one.progress().newSteps();
        made.forEach(step -> steps.add(DeliveredIds.stepId(operation, step)));
        boolean begun = ids.contains(DeliveredIds.begunId(operation));
        if (!begun && !made.isEmpty()) {
            steps.add(DeliveredIds.begunId(operation));
        }
        return begun || !made.isEmpty() ? RowDelivery.uncertain(refusal) : refusal;
    }

    private PublicationProgress progress(DeferredOperation resumed) {
        PublicationProgress progress =
                new PublicationProgress(step -> ids.contains(DeliveredIds.stepId(resumed, step)));
        if (ids.contains(DeliveredIds.namesId(resumed))
                && !ids.contains(DeliveredIds.begunId(resumed))) {
            progress.reachedNames();
        }
        return progress;
    }

    private static Ulid dispatchId(DeferredOperation operation) {
        return new Ulid(operation.id().high(), ~operation.id().low());
    }

    private void claim(Set<Ulid> batch) {
        lock.lock();
        try {
            while (!Collections.disjoint(inFlight, batch)) {
                ended.awaitUninterruptibly();
            }
            inFlight.addAll(batch);
        } finally {
            lock.unlock();
        }
    }

    private void unclaim(Set<Ulid> batch) {
        lock.lock();
        try {
            batch.forEach(inFlight::remove);
            ended.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
