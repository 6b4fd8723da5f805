package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.transaction.CommitTimes;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.transaction.EarlyDeclaration;
import io.mpreg.wire.transaction.RefusalKind;
import io.mpreg.wire.transaction.TimeLeft;
import java.lang.System.Logger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operations of one transaction, with their notes, their room in the queues and their memory.
 *
 * <p><b>Threads.</b> Guarded by the monitor of its {@link PreparedTransaction}.
 */
final class PreparedOperations {
    private static final Logger LOG = System.getLogger(PreparedTransaction.class.getName());
    private static final int LISTED_TARGETS = 10;

    private final Ulid id;
    private final Caller sender;
    private final long since;
    private final TransactionServices services;
    private final List<AdmittedOperation> operations = new ArrayList<>(1);
    private final Set<Ulid> operationIds = new HashSet<>();
    private final List<Long> notes = new ArrayList<>(1);

    /** The ids of the workflows that it starts. Any thread may read them. */
    private volatile @Nullable Set<String> starts;

    private long bytes;
    private int dispatched;
    private boolean countsFromCommit;

    PreparedOperations(Ulid id, Caller sender, long since, TransactionServices services) {
        this.id = id;
        this.sender = sender;
        this.since = since;
        this.services = services;
    }

    /** Returns the targets that a listing shows. */
    static List<String> listed(Stream<String> targets) {
        return targets.distinct().limit(LISTED_TARGETS).toList();
    }

    boolean isEmpty() {
        return operations.isEmpty();
    }

    List<DeferredOperation> list() {
        return operations.stream().map(AdmittedOperation::operation).toList();
    }

    /** Describes the transaction for an operator who must decide it. */
    UndecidedTransaction undecided(String reason) {
        return new UndecidedTransaction(
                id,
                sender.application(),
                sender.principal(),
                Instant.ofEpochMilli(since),
                reason,
                operations.size(),
                listed(operations.stream().map(one -> one.operation().target())));
    }

    /**
     * Adds the operations that it does not have yet: all of them, or none.
     *
     * @param leading notes that are stored before those of the operations, in the same atomic write
     * @param noted false to keep the operations only on the heap
     * @return the references of the leading notes
     */
    List<Long> add(
            List<? extends DeferredOperation> more,
            boolean noted,
            List<byte[]> leading,
            Durability level) {
        Map<Ulid, AdmittedOperation> admitted = new LinkedHashMap<>();
        List<byte[]> forms = new ArrayList<>(leading);
        List<Long> refs = List.of();
        long reserved = 0;
        boolean guaranteed = OperationRunner.hasGuaranteed(more);
        try {
            for (DeferredOperation operation : more) {
                if (!operationIds.contains(operation.id())
                        && !admitted.containsKey(operation.id())) {
                    AdmittedOperation one = admit(takeMark(operation), guaranteed);
                    admitted.put(operation.id(), one);
                    one.sends().forEach(send -> services.store().checkMajority(send, true));
                    byte[] form = noted ? note(one) : null;
                    long weight = TransactionMemory.weight(form == null ? size(one) : form.length);
                    services.memory().reserve(sender.owner(), weight);
                    reserved += weight;
                    if (form != null) {
                        forms.add(form);
                    }
                }
            }
            if (!forms.isEmpty()) {
                refs = Arrays.stream(services.store().putNotes(forms, level)).boxed().toList();
            }
        } catch (RuntimeException e) {
            admitted.values().forEach(AdmittedOperation::release);
            services.memory().release(sender.owner(), reserved);
            throw e;
        }
        notes.addAll(refs.subList(leading.size(), refs.size()));
        operations.addAll(admitted.values());
        operationIds.addAll(admitted.keySet());
        more.forEach(this::noteStart);
        bytes += reserved;
        return refs.subList(0, leading.size());
    }

    private void noteStart(DeferredOperation operation) {
        if (operation instanceof DeferredOperation.Call call) {
            Set<String> ids = Objects.requireNonNullElseGet(starts, ConcurrentHashMap::newKeySet);
            ids.add(call.requestId());
            starts = ids;
        }
    }

    boolean starts(String workflow) {
        Set<String> ids = starts;
        return ids != null && ids.contains(workflow);
    }

    private DeferredOperation takeMark(DeferredOperation operation) {
        Optional<DeferredOperation> unmarked = CommitTimes.unmarked(operation);
        countsFromCommit |= unmarked.isPresent();
        return unmarked.orElse(operation);
    }

    private AdmittedOperation admit(DeferredOperation operation, boolean besideGuaranteed) {
        OperationRunner runner = services.runner();
        if (!EarlyOperations.isMarked(operation)) {
            return runner.admit(sender, operation, besideGuaranteed);
        }
        Optional<EarlyDeclaration> declaration = EarlyDeclaration.in(operation);
        if (declaration.isPresent()) {
            services.declarations()
                    .admit(runner.context(sender), declaration.get(), services.early().isJoining());
            return new AdmittedOperation(operation, List.of());
        }
        return services.early().delays(operation)
                ? runner.admitEarly(sender, operation)
                : runner.admit(sender, runner.unmarked(sender, operation), besideGuaranteed);
    }

    /** Returns whether the queues of an early operation are yet to be chosen. */
    boolean isEarly() {
        for (AdmittedOperation one : operations) {
            if (EarlyOperations.isMarked(one.operation())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Makes the early declarations, chooses the queues of the early messages, and returns whether
     * none is left.
     */
    boolean route() {
        for (ListIterator<AdmittedOperation> all = operations.listIterator(); all.hasNext(); ) {
            DeferredOperation operation = all.next().operation();
            Optional<EarlyDeclaration> declaration = EarlyDeclaration.in(operation);
            if (declaration.isPresent()) {
                if (!services.declarations()
                        .make(services.runner().context(sender), declaration.get())) {
                    return false;
                }
                all.remove();
            } else if (EarlyOperations.isMarked(operation)) {
                Optional<AdmittedOperation> routed =
                        services.runner().route(sender, operation, this::drop);
                if (routed.isEmpty()) {
                    return false;
                }
                all.set(routed.get());
            }
        }
        return true;
    }

    private static int size(AdmittedOperation one) {
        return one.sends().isEmpty() ? one.operation().payload().size() : one.sends().get(0).size();
    }

    /** Returns whether no restart finds a message of its operations in a queue. */
    boolean isVolatile() {
        return sends().allMatch(send -> services.store().isVolatile(send.name()));
    }

    Stream<DeferredSends.Reservation> sends() {
        return operations.stream().flatMap(one -> one.sends().stream());
    }

    /** Returns the notes of the operations, whether they are stored or not. */
    List<byte[]> toNotes() {
        return operations.stream().map(this::note).toList();
    }

    private byte[] note(AdmittedOperation one) {
        List<String> queues = one.sends().stream().map(DeferredSends.Reservation::name).toList();
        return TransactionNotes.prepared(
                new TransactionNotes.Prepared(
                        id,
                        sender,
                        since,
                        countsFromCommit ? CommitTimes.mark(one.operation()) : one.operation(),
                        queues));
    }

    /** Adds an operation that recovery has found. */
    void recover(long ref, TransactionNotes.Prepared note, int size) {
        notes.add(ref);
        if (operationIds.add(note.operation().id())) {
            noteStart(note.operation());
            operations.add(services.runner().restore(takeMark(note.operation()), note.queues()));
            services.memory().add(sender.owner(), TransactionMemory.weight(size));
            bytes += TransactionMemory.weight(size);
        }
    }

    /** Gives back the room of the messages that were not sent. */
    void releaseRoom() {
        operations.forEach(AdmittedOperation::release);
    }

    /**
     * Runs the first phase, and returns the reference of the decision, which is stored with the
     * messages.
     *
     * @param waited the milliseconds that the messages have waited
     * @param least the durability of the write, unless a queue has a higher one
     */
    long store(byte[] decision, long waited, Durability least) {
        long age = countsFromCommit ? 0 : waited;
        operations.removeIf(one -> dropIfExpired(one, age));
        sends().forEach(send -> send.committedSince(since));
        return services.runner().store(sender, operations, decision, age, least, this::drop);
    }

    /** Runs or continues the second phase, and returns the failure that delays the rest, if any. */
    Optional<MpregException> dispatch(long waited) {
        long age = countsFromCommit ? 0 : waited;
        for (; dispatched < operations.size(); dispatched++) {
            DeferredOperation operation = operations.get(dispatched).operation();
            if (!OperationRunner.isDispatched(operation)
                    || dropIfExpired(operations.get(dispatched), age)) {
                continue;
            }
            if (operation instanceof DeferredOperation.Call && services.early().isJoining()) {
                // A service call needs the cluster, but must not wait for it here. This thread may
                // be running an application's startup code, and the node may join only after that
                // code has returned. So report a delay, and let TransactionTable retry later.
                return Optional.of(
                        MpregException.of(
                                ErrorCode.UNAVAILABLE, "this node has not joined its cluster yet"));
            }
            try {
                services.runner()
                        .dispatch(
                                sender,
                                TimeLeft.of(EarlyOperations.unmarked(operation), age),
                                operations.get(dispatched).progress());
            } catch (MpregException e) {
                if (RefusalKind.isTransient(e)) {
                    return Optional.of(e);
                }
                drop(operation, e);
            }
        }
        return Optional.empty();
    }

    /** Removes the operations with their notes, and returns when that has the durability. */
    void discard(Durability level) {
        services.store().removeNotes(notes, level);
        notes.clear();
        releaseRoom();
        operations.clear();
        operationIds.clear();
        starts = null;
        services.memory().release(sender.owner(), bytes);
        bytes = 0;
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
        services.dropped().increment();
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
}
