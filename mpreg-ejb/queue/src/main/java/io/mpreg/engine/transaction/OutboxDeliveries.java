package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.engine.queue.spi.client.PublicationProgress;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.transaction.OutboxOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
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
 * Delivers operations that have committed elsewhere, once each. The ids of the first phase are
 * stored atomically with its messages; the second phase has ids of its own, stored after it.
 *
 * <p><b>Threads.</b> Thread-safe. A delivery waits for a concurrent one that has one of its
 * operations.
 */
final class OutboxDeliveries {
    /** The operations of one write; their ids fit into a record of the smallest journal. */
    private static final int BATCH = 200;

    private static final int MAX_UNFINISHED = 10_000;

    /** The lead of a sender's clock up to which its messages need no force here. */
    private static final long MAX_LEAD_MS = 5_000;

    /**
     * The time after the start whose operations count as older. It allows for a clock that is set.
     */
    private static final long START_MARGIN_MS = 60_000;

    final LongAdder delivered = new LongAdder();
    final LongAdder duplicates = new LongAdder();
    private final OperationRunner runner;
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
     * The publications whose second phase has failed. One that is displaced here repeats that
     * phase, as after a restart.
     */
    private final Map<Ulid, PublicationProgress> unfinished =
            Collections.synchronizedMap(RecentMap.lastAdded(MAX_UNFINISHED));

    OutboxDeliveries(
            OperationRunner runner,
            DeferredSends store,
            DeliveredIds ids,
            EarlyCommits early,
            TransactionMembers members,
            Clock clock) {
        this.clock = clock;
        this.started = clock.millis();
        this.members = members;
        this.early = early;
        this.runner = runner;
        this.store = store;
        this.ids = ids;
    }

    /** Delivers operations and returns the refusals by id. */
    Map<Ulid, MpregException> deliver(Caller sender, List<? extends DeferredOperation> operations) {
        Refusals refusals = new Refusals();
        for (int from = 0; from < operations.size(); from += BATCH) {
            Map<Ulid, DeferredOperation> batch = new LinkedHashMap<>();
            operations
                    .subList(from, Math.min(operations.size(), from + BATCH))
                    .forEach(one -> batch.putIfAbsent(one.id(), one));
            List<AdmittedOperation> admitted = new ArrayList<>();
            claim(batch.keySet());
            try {
                admit(sender, batch.values(), admitted, refusals);
                store(sender, admitted, refusals);
                dispatch(sender, admitted, refusals);
                delivered.add(
                        admitted.stream()
                                .filter(one -> !refusals.byId.containsKey(one.operation().id()))
                                .count());
                refuseParked(batch.values(), refusals);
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

    private void admit(
            Caller sender,
            Collection<DeferredOperation> operations,
            List<AdmittedOperation> admitted,
            Refusals refusals) {
        Set<String> undeclared = early.undeclared(sender.application());
        boolean guaranteed = OperationRunner.hasGuaranteed(operations);
        boolean yields = members.mayBeOutvoted();
        for (DeferredOperation one : operations) {
            boolean stored =
                    ids.contains(one.id())
                            || (one instanceof DeferredOperation.Publish
                                    && (ids.contains(namesId(one))
                                            || unfinished.containsKey(one.id())));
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
                        MpregException.of(
                                ErrorCode.UNAVAILABLE,
                                "a queue, binding or receiver from the application's startup is yet to be made; deliver it again later"));
            } else {
                refusals.attempt(
                        one,
                        () ->
                                admitted.add(
                                        stored
                                                ? runner.resume(sender, one, progress(one))
                                                : admitNew(sender, one, guaranteed)));
            }
        }
    }

    /*
     * Admits an operation that has not been delivered before. It is refused at once if a replicated
     * queue has no leader, or if the queue of an ordered message has no known owner. The outbox
     * relay tries again by itself, and a wait here would delay its other destinations.
     */
    private AdmittedOperation admitNew(
            Caller sender, DeferredOperation operation, boolean besideGuaranteed) {
        AdmittedOperation admitted = runner.admit(sender, operation, besideGuaranteed);
        if (operation instanceof DeferredOperation.Invalidate invalidation) {
            // As a part of the batch's write, its refusal would fail all other operations.
            runner.invalidate(sender, invalidation);
        }
        try {
            for (DeferredSends.Reservation send : admitted.sends()) {
                spareForce(operation, send);
                store.checkMajority(send, false);
                if (isOrdered(operation)) {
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
     * The row of a message for a replicated queue stays until a majority has it, so this node need
     * not force it. A power loss can then make this node forget an operation that the replicas
     * have. So they look for each one from before the start among this node's last sends. That
     * takes a fixed queue, and a message id that no other operation has.
     */
    private void spareForce(DeferredOperation operation, DeferredSends.Reservation send) {
        if (operation instanceof DeferredOperation.Send
                && send.messageId().equals(operation.id())) {
            long created = operation.id().millis();
            if (created <= clock.millis() + MAX_LEAD_MS) {
                send.keptBySender();
            }
            if (created <= started + START_MARGIN_MS && store.isReplicated(send.name())) {
                send.deposited(members.self());
            }
        }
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

    private void store(Caller sender, List<AdmittedOperation> admitted, Refusals refusals) {
        List<Ulid> done =
                admitted.stream()
                        .filter(
                                one ->
                                        !one.sends().isEmpty()
                                                || !OperationRunner.isDispatched(one.operation()))
                        .map(
                                one ->
                                        one.progress().hasNames()
                                                ? namesId(one.operation())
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
                            TransactionNotes.delivered(source(sender), done),
                            0,
                            Durability.OS,
                            refusals::add);
        } catch (MpregException e) {
            if (e.code() == ErrorCode.PAYLOAD_TOO_LARGE) {
                storeSingly(sender, admitted, refusals, e);
                return;
            }
            throw e;
        }
        remember(ref, source(sender), done);
    }

    /* A message that is too large for the journal must not hold up the others. */
    private void storeSingly(
            Caller sender,
            List<AdmittedOperation> admitted,
            Refusals refusals,
            MpregException tooLarge) {
        if (admitted.size() == 1) {

            refusals.add(admitted.get(0).operation(), tooLarge);
            return;
        }
        for (AdmittedOperation one : admitted) {
            try {
                store(sender, List.of(one), refusals);
            } catch (MpregException e) {
                refusals.add(one.operation(), e);
            }
        }
    }

    private void dispatch(Caller sender, List<AdmittedOperation> admitted, Refusals refusals) {
        // After a transient refusal, Refusals rejects every further operation for the same target,
        // to keep their order. The operations here precede those refused at admission, and must not
        // fail because of them. So collect the refusals of the dispatch separately.
        Refusals late = new Refusals();
        List<Ulid> done = new ArrayList<>();
        for (AdmittedOperation one : admitted) {
            DeferredOperation operation = one.operation();
            if (OperationRunner.isDispatched(operation)
                    && !refusals.byId.containsKey(operation.id())) {
                late.attempt(
                        operation,
                        () -> {
                            runner.dispatch(sender, operation, one.progress());
                            unfinished.remove(operation.id());
                            done.add(dispatchId(operation));
                        });
            }
        }
        for (AdmittedOperation one : admitted) {
            MpregException refusal = late.byId.get(one.operation().id());
            if (refusal != null) {
                refusals.add(one.operation(), interrupted(one, refusal));
            }
        }
        if (!done.isEmpty()) {
            long ref = DeferredSends.NO_NOTE;
            try {
                ref =
                        store.putNotes(
                                        List.of(TransactionNotes.delivered(source(sender), done)),
                                        Durability.OS)[0];
            } finally {
                remember(ref, source(sender), done);
            }
        }
    }

    /** Keeps the progress of a publication that has had an effect, and says so in its refusal. */
    private MpregException interrupted(AdmittedOperation one, MpregException refusal) {
        if (one.progress().isUntouched()) {
            return refusal;
        }
        unfinished.put(one.operation().id(), one.progress());
        Map<String, Object> details = new HashMap<>(refusal.details());
        details.put("uncertain", true);
        return MpregException.of(
                refusal.code(), String.valueOf(refusal.getMessage()), details, refusal);
    }

    private PublicationProgress progress(DeferredOperation resumed) {
        PublicationProgress progress = unfinished.get(resumed.id());
        if (progress == null) {
            progress = new PublicationProgress();
            if (ids.contains(namesId(resumed))) {
                progress.reachedNames();
            }
        }
        return progress;
    }

    /* The id of a first phase that has written to persistent names. Under the operation's own id, which is all that 0.4.0 has stored, the names still need their copies. */
    private static Ulid namesId(DeferredOperation operation) {
        return new Ulid(~operation.id().high(), operation.id().low());
    }

    private static Ulid dispatchId(DeferredOperation operation) {
        return new Ulid(operation.id().high(), ~operation.id().low());
    }

    private static String source(Caller sender) {
        return sender.origin() == Caller.Origin.REMOTE
                ? "user " + sender.principal()
                : "application " + sender.application();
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

    private boolean shareReceiver(DeferredOperation one, DeferredOperation other) {
        return !Collections.disjoint(receivers(one), receivers(other));
    }

    private Set<String> receivers(DeferredOperation message) {
        return message instanceof DeferredOperation.Send
                ? Set.of(message.target())
                : store.receivers(message.target(), message instanceof DeferredOperation.Publish);
    }

    /** The refusals of one call. Each also refuses the later operations that must follow it. */
    private final class Refusals {
        final Map<Ulid, MpregException> byId = new LinkedHashMap<>();
        private final OutboxOrder order = new OutboxOrder(OutboxDeliveries.this::shareReceiver);

        void attempt(DeferredOperation operation, Runnable action) {
            try {
                order.holdBack(operation)
                        .ifPresentOrElse(earlier -> byId.put(operation.id(), earlier), action);
            } catch (MpregException e) {
                add(operation, e);
            }
        }

        void add(DeferredOperation operation, MpregException refusal) {
            byId.put(operation.id(), refusal);
            order.refused(operation, refusal);
        }
    }
}
