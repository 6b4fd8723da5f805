package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.transaction.TimeLeft;
import io.mpreg.wire.transaction.TransientRefusals;
import java.lang.System.Logger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one transaction.
 *
 * <pre>
 * state        prepare    commit, retry                                rollback
 * PREPARED     adds       QUEUED; DECIDED if the queues' write fails   ROLLED_BACK
 * DECIDED      conflict   QUEUED                                       conflict
 * QUEUED       conflict   COMMITTED once all is dispatched             conflict
 * COMMITTED    conflict   nothing                                      conflict
 * ROLLED_BACK  conflict   conflict                                     nothing
 * </pre>
 *
 * <p><b>Threads.</b> Thread-safe. Its monitor is held during its writes, and is taken before any
 * lock of another system.
 */
final class PreparedTransaction {
    private static final Logger LOG = System.getLogger(PreparedTransaction.class.getName());

    /** The approximate heap size of an operation beyond its stored form. */
    private static final int OPERATION_BYTES = 512;

    private static final int LISTED_TARGETS = 10;

    enum State {
        PREPARED,
        DECIDED,
        QUEUED,
        COMMITTED,
        ROLLED_BACK
    }

    /**
     * The services that all transactions of a node share.
     *
     * @param dropped counts the committed operations that have expired, or that their system has
     *     refused for good
     */
    record Services(
            OperationRunner runner,
            DeferredSends store,
            TransactionMemory memory,
            LongAdder dropped) {}

    final Ulid id;
    final Caller sender;
    private final long since;
    private final Services services;
    private final List<AdmittedOperation> operations = new ArrayList<>(1);
    private final Set<Ulid> operationIds = new HashSet<>();

    /**
     * The references of its notes. The operations come first, so that none outlives the decision.
     */
    private final List<Long> notes = new ArrayList<>(2);

    private long bytes;
    private int dispatched;

    /** The time from which its messages age, once it has committed. */
    private long committedAt;

    private volatile State state = State.PREPARED;
    private volatile @Nullable UndecidedTransaction held;

    /**
     * Creates a transaction without operations.
     *
     * @param since the time in milliseconds since 1970
     */
    PreparedTransaction(Ulid id, Caller sender, long since, Services services) {
        this.id = id;
        this.sender = sender;
        this.since = since;
        this.committedAt = since;
        this.services = services;
    }

    static MpregException conflict(Ulid id, State state) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "transaction "
                        + id
                        + " is already "
                        + (state == State.ROLLED_BACK ? "rolled back" : "committed")
                        + "; send its messages in a new one if they are still needed",
                Map.of("transaction", id.toString()));
    }

    State state() {
        return state;
    }

    synchronized boolean isEmpty() {
        return operations.isEmpty();
    }

    /** Adds the operations that it does not have yet: all of them, or none. */
    synchronized void prepare(List<? extends DeferredOperation> more) {
        if (state != State.PREPARED) {
            throw conflict(id, state);
        }
        Map<Ulid, AdmittedOperation> admitted = new LinkedHashMap<>();
        List<byte[]> forms = new ArrayList<>();
        long reserved = 0;
        try {
            for (DeferredOperation operation : more) {
                if (!operationIds.contains(operation.id())
                        && !admitted.containsKey(operation.id())) {
                    AdmittedOperation one = services.runner.admit(sender, operation);
                    admitted.put(operation.id(), one);
                    one.sends().forEach(send -> services.store.checkMajority(send, true));
                    List<String> queues =
                            one.sends().stream().map(DeferredSends.Reservation::name).toList();
                    byte[] form =
                            TransactionNotes.prepared(
                                    new TransactionNotes.Prepared(
                                            id, sender, since, one.operation(), queues));
                    services.memory.reserve(sender.owner(), weight(form.length));
                    reserved += weight(form.length);
                    forms.add(form);
                }
            }
            if (!forms.isEmpty()) {
                // A cache does not survive the loss of power, so its invalidations need not either.
                boolean cacheOnly =
                        more.stream().allMatch(DeferredOperation.Invalidate.class::isInstance);
                Arrays.stream(
                                services.store.putNotes(
                                        forms, cacheOnly ? Durability.OS : Durability.DISK))
                        .forEach(notes::add);
            }
        } catch (RuntimeException e) {
            admitted.values().forEach(AdmittedOperation::release);
            services.memory.release(sender.owner(), reserved);
            throw e;
        }
        operations.addAll(admitted.values());
        operationIds.addAll(admitted.keySet());
        bytes += reserved;
        held = null;
    }

    private static long weight(int size) {
        return (long) size + OPERATION_BYTES;
    }

    /** Adds an operation that recovery has found. */
    synchronized void recover(long ref, TransactionNotes.Prepared note, int size) {
        notes.add(ref);
        if (operationIds.add(note.operation().id())) {
            operations.add(services.runner.restore(note.operation(), note.queues()));
            services.memory.add(sender.owner(), weight(size));
            bytes += weight(size);
        }
    }

    /** Applies a decision that recovery has found. */
    synchronized void recoverCommit(long ref, boolean queued) {
        notes.add(ref);
        if (state != State.QUEUED) {
            state = queued ? State.QUEUED : State.DECIDED;
            if (queued) {
                operations.forEach(AdmittedOperation::release);
            }
        }
    }

    /**
     * Commits, or continues a commit. The client of an undecided or recovered transaction has
     * committed long ago, so its messages age from their preparation.
     *
     * @param now the time in milliseconds since 1970
     * @return the failure that delays the rest, if any
     * @throws MpregException if the decision cannot be stored
     */
    synchronized Optional<MpregException> commit(long now) {
        if (state == State.ROLLED_BACK) {
            throw conflict(id, state);
        }
        if (state == State.PREPARED && held == null) {
            committedAt = now;
        }
        long age = now - committedAt;
        if (state == State.PREPARED || state == State.DECIDED) {
            operations.removeIf(one -> dropIfExpired(one, age));
            try {
                notes.add(
                        services.runner.store(
                                sender,
                                operations,
                                TransactionNotes.committed(id, true),
                                age,
                                this::drop));
            } catch (MpregException e) {
                if (state == State.PREPARED) {
                    notes.add(services.store.putUrgentNote(TransactionNotes.committed(id, false)));
                    state = State.DECIDED;
                }
                return Optional.of(e);
            }
            state = State.QUEUED;
        }
        for (; dispatched < operations.size(); dispatched++) {
            DeferredOperation operation = operations.get(dispatched).operation();
            if (!OperationRunner.isDispatched(operation)
                    || dropIfExpired(operations.get(dispatched), age)) {
                continue;
            }
            try {
                services.runner.dispatch(sender, TimeLeft.of(operation, age));
            } catch (MpregException e) {
                if (TransientRefusals.includes(e)) {
                    return Optional.of(e);
                }
                drop(operation, e);
            }
        }
        if (state == State.QUEUED) {
            // Only the second phase would be repeated if a crash kept the notes.
            services.store.removeNotes(notes, Durability.MEMORY);
            end(State.COMMITTED);
        }
        return Optional.empty();
    }

    private boolean dropIfExpired(AdmittedOperation one, long age) {
        if (!TimeLeft.isExpired(one.operation(), age)) {
            return false;
        }
        one.release();
        drop(one.operation(), MpregException.of(ErrorCode.TIMED_OUT, "its time to live has ended"));
        return true;
    }

    private void drop(DeferredOperation operation, MpregException refusal) {
        services.dropped.increment();
        LOG.log(
                Logger.Level.ERROR,
                "{0}: operation {1} ({2} ''{3}'') of committed transaction {4} is dropped: {5}",
                refusal.code().id(),
                operation.id(),
                operation.kind(),
                LogText.of(operation.target()),
                id,
                LogText.of(refusal.getMessage()));
    }

    synchronized void rollback() {
        if (state == State.PREPARED) {
            services.store.removeNotes(notes, Durability.DISK);
            operations.forEach(AdmittedOperation::release);
            end(State.ROLLED_BACK);
        } else if (state != State.ROLLED_BACK) {
            throw conflict(id, state);
        }
    }

    private void end(State outcome) {
        state = outcome;
        services.memory.release(sender.owner(), bytes);
        if (held != null) {
            LOG.log(Logger.Level.INFO, "undecided transaction {0} is now {1}", id, outcome);
        }
    }

    /** Lists the transaction as undecided, unless it is decided or listed. */
    synchronized void hold(String reason) {
        if (state != State.PREPARED || held != null || operations.isEmpty()) {
            return;
        }
        List<String> targets =
                operations.stream()
                        .map(one -> one.operation().target())
                        .distinct()
                        .limit(LISTED_TARGETS)
                        .toList();
        held =
                new UndecidedTransaction(
                        id,
                        sender.application(),
                        sender.principal(),
                        Instant.ofEpochMilli(since),
                        reason,
                        operations.size(),
                        targets);
        LOG.log(
                Logger.Level.WARNING,
                "transaction {0} of ''{1}'' is undecided, because {2}. Its {3} operations for {4} are held: deliver them with transaction.commit, or drop them with transaction.rollback",
                id,
                LogText.of(sender.application()),
                reason,
                operations.size(),
                LogText.of(targets));
    }

    Optional<UndecidedTransaction> undecided() {
        return state == State.PREPARED ? Optional.ofNullable(held) : Optional.empty();
    }

    synchronized List<DeferredOperation> operations() {
        return operations.stream().map(AdmittedOperation::operation).toList();
    }
}
