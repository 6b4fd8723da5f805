package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.client.HoldPart;
import io.mpreg.engine.transaction.TransactionNotes.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one transaction. One with a {@link TransactionHead} begins in PREPARING; an
 * atomic commit goes on from there to its commit, and a branch to PREPARED. The others begin in
 * PREPARED, and grow there.
 *
 * <pre>
 * state        a restart     commit, retry                                rollback
 * PREPARING    ROLLED_BACK   as in PREPARED                               ROLLED_BACK
 * PREPARED     waits         QUEUED; DECIDED if the queues' write fails,  ROLLED_BACK
 *                            or an operation is early
 * DECIDED      goes on       QUEUED                                       conflict
 * QUEUED       goes on       COMMITTED once all is dispatched             conflict
 * COMMITTED    goes on       nothing                                      conflict
 * ROLLED_BACK  goes on       conflict                                     nothing
 * </pre>
 *
 * <p>It {@linkplain #finish finishes} from the last two states, once its deliveries are settled,
 * its deposit is released and an operator's decision is forgotten.
 *
 * <p><b>Threads.</b> Thread-safe. Its monitor is held during its writes, and is taken before any
 * lock of another system. The methods for listings do not take it.
 */
final class PreparedTransaction {
    /** The states. Members tell each other their names. */
    enum State {
        PREPARING,
        PREPARED,
        DECIDED,
        QUEUED,
        COMMITTED,
        ROLLED_BACK;

        boolean isCommitted() {
            return this == DECIDED || this == QUEUED || this == COMMITTED;
        }

        boolean isDecided() {
            return isCommitted() || this == ROLLED_BACK;
        }
    }

    static final Comparator<PreparedTransaction> OLDEST_FIRST =
            Comparator.<PreparedTransaction>comparingLong(one -> one.since)
                    .thenComparing(one -> one.id);

    final Ulid id;
    final Caller sender;
    final long since;
    final Optional<TransactionHead> head;
    final HeldDeliveries deliveries;
    final OwnDeposit deposit;
    private final TransactionServices services;
    private final PreparedOperations operations;

    /** Its notes other than the operations. The head comes first, so it outlives no decision. */
    private final List<Long> notes = new ArrayList<>(2);

    /** The decision of an atomic commit, which stays as the record of its id. */
    private @Nullable Long executed;

    /** The parked messages of its commit, until they are deposited or have left. */
    private Optional<ParkedCommits> parked = Optional.empty();

    private long bytes;

    /** The time from which its messages age, once it has committed. */
    private long committedAt;

    /** Whether its sends have no notes, so that its commit is stored only together with them. */
    private boolean unnoted;

    /** The durability of the decision of an atomic commit. */
    private Durability decision = Durability.DISK;

    private volatile State state;
    private volatile boolean recovered;
    private volatile boolean adopted;

    /** Whether a decision to commit may be on the disk, although its write has failed. */
    private volatile boolean commitTried;

    /** Whether an operator has decided the branch, and that is not forgotten. */
    private volatile boolean heuristic;

    /** Whether the log says that it waits for a decision. */
    private volatile boolean overdue;

    private volatile @Nullable UndecidedTransaction undecidedEntry;

    /**
     * Creates a transaction without operations.
     *
     * @param since the time in milliseconds since 1970
     */
    PreparedTransaction(Ulid id, Caller sender, long since, TransactionServices services) {
        this(id, sender, since, Optional.empty(), services);
    }

    /** Creates a branch or an atomic commit. */
    PreparedTransaction(TransactionHead head, TransactionServices services) {
        this(head.id(), head.sender(), head.since(), Optional.of(head), services);
    }

    private PreparedTransaction(
            Ulid id,
            Caller sender,
            long since,
            Optional<TransactionHead> head,
            TransactionServices services) {
        this.id = id;
        this.sender = sender;
        this.since = since;
        this.committedAt = since;
        this.head = head;
        this.services = services;
        this.deposit = new OwnDeposit(id, services);
        this.state = head.isPresent() ? State.PREPARING : State.PREPARED;
        this.operations = new PreparedOperations(id, sender, since, services);
        String node = head.map(TransactionHead::node).orElseGet(services.members()::self);
        this.deliveries = new HeldDeliveries(new HoldId(id, node), sender, services);
    }

    State state() {
        return state;
    }

    boolean isBranch() {
        return head.isPresent() && head.get().isBranch();
    }

    /**
     * Returns why its commit is held back: it stems from an old copy of the folder, so it may have
     * had its effect.
     */
    Optional<String> heldBack() {
        return recovered && state != State.ROLLED_BACK && state != State.COMMITTED
                ? services.store().whyHeldBack(since)
                : Optional.empty();
    }

    /** Returns whether the only way on is the commit. */
    boolean isCommitting() {
        return commitTried || state.isCommitted();
    }

    /** Returns whether nothing happens until a client or an operator acts. */
    boolean isIdle() {
        return state == State.PREPARED
                ? overdue && !commitTried
                : heuristic && isThrough() && !deposit.isOpen();
    }

    boolean isThrough() {
        return (state == State.COMMITTED || state == State.ROLLED_BACK) && deliveries.isSettled();
    }

    synchronized boolean isEmpty() {
        return state == State.PREPARED && head.isEmpty() && operations.isEmpty();
    }

    /** Adds the operations that it does not have yet: all of them, or none. */
    synchronized void prepare(List<? extends DeferredOperation> more) {
        if (head.isPresent()) {
            throw TransactionMessages.inUse(id);
        }
        if (state != State.PREPARED) {
            throw TransactionMessages.conflict(id, state);
        }
        // A cache does not survive the loss of power, so its invalidations need not either.
        boolean cacheOnly = more.stream().allMatch(DeferredOperation.Invalidate.class::isInstance);
        operations.add(more, true, List.of(), cacheOnly ? Durability.OS : Durability.DISK);
        undecidedEntry = null;
        overdue = false;
    }

    /** Stores the work of its head, and holds the deliveries. After a failure, roll it back. */
    synchronized void prepare(TransactionWork work) {
        boolean pledged = isBranch() && deposit.pledge(sender);
        List<Acknowledgement> acknowledgements =
                work.acknowledgements().stream().distinct().toList();
        acknowledgements.forEach(one -> services.runner().check(sender, one));
        List<HoldPart> parts = services.holds().locate(acknowledgements);
        boolean holds = !parts.isEmpty();
        boolean ready = isBranch() && !holds;
        // An atomic commit that only sends stores its messages in one write with its decision, and
        // a restart before that write rolls it back. So its sends need no journal notes for
        // recovery. Early operations, made before the node has joined its cluster, do need notes,
        // because their messages are stored only some time after the decision.
        boolean direct =
                !isBranch()
                        && work.operations().stream().allMatch(OperationRunner::isSend)
                        && work.operations().stream().noneMatch(EarlyOperations::isMarked);
        List<byte[]> leading = new ArrayList<>();
        if (!direct || holds) {
            leading.addAll(TransactionNotes.head(head.orElseThrow(), parts, ready));
        }
        // The journal note DEPOSITED tells a restart that the cluster registry may have a copy of
        // this transaction, so it must be on disk before that copy is made. If the targets already
        // show that a copy is needed, add the note to the first write, which saves a disk sync.
        boolean depositNoted =
                (isBranch() || holds) && needsDeposit(head.orElseThrow().targets().stream());
        if (depositNoted) {
            leading.add(TransactionNotes.step(id, Step.DEPOSITED));
        }
        unnoted = direct && (!holds || !work.operations().isEmpty());
        long weight = leading.stream().mapToLong(one -> TransactionMemory.weight(one.length)).sum();
        services.memory().reserve(sender.owner(), weight);
        bytes = weight;
        // A hold reserves a consumed message for this transaction. It must not be durable before
        // the transaction's note of it, or after a crash nothing would release the message. In this
        // node's own journal the order of records ensures that; for a hold elsewhere the notes are
        // forced to disk first. Notes with the step READY or DEPOSITED are always forced.
        boolean forced = ready || depositNoted || !parts.stream().allMatch(HoldPart::isOwn);
        notes.addAll(
                operations.add(
                        work.operations(),
                        !direct,
                        leading,
                        forced ? Durability.DISK : Durability.MEMORY));
        if (direct
                && !forced
                && parts.stream().map(HoldPart::queue).allMatch(services.store()::isVolatile)
                && operations.isVolatile()) {
            decision = Durability.OS;
        }

        // A deposit is a copy of the transaction in the cluster registry, from which another node
        // can finish it. An atomic commit that only sends, and to a single queue, needs none,
        // because no other queue depends on its outcome. If that queue is replicated and cannot
        // take the messages yet, ParkedCommits deposits them after the commit.
        boolean spans =
                isBranch()
                        || holds
                        || operations
                                        .sends()
                                        .map(DeferredSends.Reservation::name)
                                        .distinct()
                                        .count()
                                > 1;
        boolean replicated = spans && queues(parts).anyMatch(services.store()::isReplicated);
        // Startup code must not wait for a cluster that its node may join only afterwards.
        boolean required =
                pledged || (replicated && services.store().hasJoined() && !operations.isEarly());
        if (required) {
            services.deposits().orElseThrow().admit();
        }
        if (depositNoted) {
            deposit.noted();
        }
        if ((required || depositNoted || (replicated && deposit.isPossible()))
                && !storeDeposit(parts)) {
            deposit.abandon();
            throw TransactionMessages.inUse(id);
        }
        if (holds) {
            deliveries.hold(parts);
        }
        if (isBranch()) {
            if (holds) {
                List<byte[]> note = List.of(TransactionNotes.step(id, Step.READY));
                notes.add(services.store().putNotes(note, Durability.DISK)[0]);
            }
            state = State.PREPARED;
        }
    }

    private Stream<String> queues(List<HoldPart> parts) {
        return Stream.concat(
                parts.stream().map(HoldPart::queue),
                operations.sends().map(DeferredSends.Reservation::name));
    }

    private boolean needsDeposit(Stream<String> queues) {
        return queues.anyMatch(services.store()::isReplicated) && deposit.isPossible();
    }

    private boolean storeDeposit(List<HoldPart> parts) {
        if (!deposit.isOpen() && !notes.isEmpty()) {
            storeStep(Step.DEPOSITED);
        }
        deposit.noted();
        List<HoldPart> named =
                parts.stream().map(part -> part.awayFrom(services.members().self())).toList();
        List<byte[]> all =
                new ArrayList<>(TransactionNotes.head(head.orElseThrow(), named, isBranch()));
        all.addAll(operations.toNotes());
        return deposit.store(all);
    }

    /**
     * Deposits a prepared branch that has no deposit yet.
     *
     * @param leaving true if the node leaves, and so also if none of its queues has replicas
     */
    synchronized void depositLate(boolean leaving) {
        if (isBranch()
                && state == State.PREPARED
                && !commitTried
                && !deposit.isStored()
                && heldBack().isEmpty()
                && (leaving
                        ? deposit.isPossible()
                        : !deposit.isOpen() && needsDeposit(queues(deliveries.parts())))) {
            var unused = storeDeposit(deliveries.parts());
        }
    }

    /**
     * Returns whether this node may carry a decision out. Otherwise it ends with the deposit's, and
     * without any effect.
     */
    private boolean claim(Deposit.Decision wanted) {
        Optional<Deposit.Decision> other =
                deposit.needsClaim() ? deposit.claim(wanted) : Optional.empty();
        if (other.isEmpty()) {
            return true;
        }
        operations.discard(Durability.MEMORY);
        services.store().removeNotes(notes, Durability.DISK);
        notes.clear();
        deliveries.abandon();
        deposit.abandon();
        commitTried = false;
        heuristic = false;
        state = other.get() == Deposit.Decision.COMMIT ? State.COMMITTED : State.ROLLED_BACK;
        return false;
    }

    /** Begins the release of its deposit if nothing else is left to do. */
    synchronized void release(Runnable done) {
        if (isThrough()) {
            deposit.release(done);
        }
    }

    /** Returns whether another node has prepared it. */
    boolean isAdopted() {
        return adopted;
    }

    /** Adds an operation that recovery has found. */
    synchronized void recover(long ref, TransactionNotes.Prepared note, int size) {
        operations.recover(ref, note, size);
    }

    /** Adds the note of its head, or of some deliveries, that recovery has found. */
    synchronized void recover(long ref, int size) {
        notes.add(ref);
        services.memory().add(sender.owner(), TransactionMemory.weight(size));
        bytes += TransactionMemory.weight(size);
    }

    /**
     * Applies a step that recovery has found. A failed write may have survived, so a later decision
     * replaces an earlier one, unless that one came with the messages.
     */
    synchronized void recover(long ref, Step step) {
        if (step == Step.EXECUTED && executed == null) {
            executed = ref;
        } else {
            notes.add(ref);
        }
        if (step == Step.QUEUED || step == Step.EXECUTED) {
            operations.releaseRoom();
            deposit.sentBeforeStart();
            state = State.QUEUED;
        } else if (step == Step.DEPOSITED) {
            deposit.noted();
        } else if (step == Step.ADOPTED) {
            adopted = true;
        } else if (step == Step.FORGOTTEN) {
            heuristic = false;
        } else if (step == Step.READY) {
            state = state == State.PREPARING ? State.PREPARED : state;
        } else if (state != State.QUEUED) {
            heuristic = step == Step.HEURISTIC_COMMIT || step == Step.HEURISTIC_ROLLBACK;
            boolean commits = step == Step.COMMITTED || step == Step.HEURISTIC_COMMIT;
            state = commits ? State.DECIDED : State.ROLLED_BACK;
        }
    }

    /**
     * Ends the recovery. No client was told that a transaction in PREPARING is safe, but its
     * deposit may be committed.
     */
    synchronized void recovered() {
        recovered = true;
        if ((state == State.PREPARING && !deposit.isOpen()) || state == State.ROLLED_BACK) {
            rolledBack();
        }
        await("the node stopped before its outcome was known");
    }

    /**
     * Commits, or continues a commit. The client of an overdue or recovered transaction has
     * committed long ago, so its messages age from their preparation.
     *
     * @param now the time in milliseconds since 1970
     * @return the failure that delays the rest, if any
     * @throws MpregException if the decision cannot be stored; roll back then, unless it {@link
     *     #isCommitting}
     */
    synchronized Optional<MpregException> commit(long now) {
        if (state == State.ROLLED_BACK) {
            throw TransactionMessages.conflict(id, state);
        }
        if (recovered) {
            services.store().awaitFolderCheck();
        }
        Optional<String> reason = heldBack();
        if (reason.isPresent()) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE, "transaction " + id + " is " + reason.get());
        }
        if (!state.isDecided() && !overdue) {
            committedAt = now;
        }
        boolean triedBefore = commitTried;
        commitTried = head.isPresent();
        long age = now - committedAt;
        if (state != State.QUEUED && state != State.COMMITTED) {
            try {
                if (!claim(Deposit.Decision.COMMIT)) {
                    return Optional.empty();
                }
                if (operations.isEarly()) {
                    decide();
                    return Optional.empty();
                }
                storeDecision(age);
            } catch (MpregException e) {
                if (unnoted || isRevocable()) {
                    commitTried =
                            triedBefore
                                    || deposit.isOpen()
                                    || e.details().containsKey(QueueStore.MAY_BE_STORED);
                    throw e;
                }
                decide();
                return Optional.of(e);
            }
            state = State.QUEUED;
            if (!deposit.isOpen()) {
                parked = ParkedCommits.of(this, operations.sends(), services);
                if (parked.isPresent() && !recovered && services.store().hasJoined()) {
                    services.deposits().orElseThrow().awaitLeader();
                }
            }
        }
        Optional<MpregException> undeposited = parked.flatMap(ParkedCommits::deposit);
        if (undeposited.isEmpty()) {
            parked = Optional.empty();
        }
        Optional<MpregException> delay = operations.dispatch(age).or(() -> undeposited);
        if (delay.isEmpty() && state == State.QUEUED) {
            // Removing the operations' journal notes needs no disk sync. If they survive a crash,
            // the restart also finds the commit decision, so it does not store the messages again.
            // It repeats only the dispatch of the other operations, such as publications.
            operations.discard(Durability.MEMORY);
            state = State.COMMITTED;
        }
        return delay;
    }

    private boolean isRevocable() {
        return state == State.PREPARING
                && deposit.needsClaim()
                && services.deposits()
                        .orElseThrow()
                        .isRevocable(head.orElseThrow(), operations.list());
    }

    private void decide() {
        if (state != State.DECIDED) {
            storeStep(Step.COMMITTED);
            state = State.DECIDED;
        }
    }

    /** Returns whether it has committed, and waits until the node has joined its cluster. */
    synchronized boolean isEarly() {
        return state == State.DECIDED && operations.isEarly();
    }

    /** Chooses the queues of its early operations, and returns whether the commit can go on. */
    synchronized boolean route() {
        return operations.route();
    }

    /*
     * Stores the messages together with the commit decision. For an XA branch or an atomic commit
     * the write is forced to disk, because other queues and a transaction manager act on it. The
     * exception is an atomic commit that only sends to and consumes from this node's own MEMORY
     * queues. For any other transaction the write is forced only if one of its queues requires
     * that.
     */
    private void storeDecision(long age) {
        if (deposit.isOpen()) {
            deposit.sending(operations.sends());
            if (recovered) {
                operations.sends().forEach(send -> send.repeats(head.orElseThrow().node()));
            } else if (services.deposits().orElseThrow().failsOver()) {
                operations
                        .sends()
                        .filter(send -> services.store().isReplicated(send.name()))
                        .forEach(send -> send.deposited(services.members().self()));
            }
        }
        if (head.isEmpty() || isBranch()) {
            Durability least = isBranch() ? Durability.DISK : Durability.OS;
            notes.add(operations.store(TransactionNotes.step(id, Step.QUEUED), age, least));
        } else {
            byte[] note = TransactionNotes.executed(id, sender.owner());
            executed = operations.store(note, age, decision);
        }
    }

    synchronized void rollback() {
        try {
            if (!isCommitting() && !claim(Deposit.Decision.ROLLBACK)) {
                return;
            }
        } catch (MpregException e) {
            if (recovered && state == State.PREPARING) {
                throw e;
            }
            // The deposit, the transaction's record in the cluster registry, cannot be claimed for
            // the rollback now, so another node may still commit it. Roll back here, but do not
            // release the consumed messages until a retry by TransactionTable has made the claim.
        }
        if (state == State.ROLLED_BACK) {
            return;
        }
        if (isCommitting()) {
            throw state.isDecided()
                    ? TransactionMessages.conflict(id, state)
                    : TransactionMessages.underWay(id);
        }
        if (isBranch()) {
            storeStep(Step.ROLLED_BACK);
        } else if (head.isEmpty()) {
            operations.discard(Durability.DISK);
        }
        rolledBack();
    }

    private void rolledBack() {
        operations.discard(Durability.MEMORY);
        state = State.ROLLED_BACK;
    }

    /** Stores an operator's decision about a branch. Go on with the commit or the rollback. */
    synchronized void decideByHand(boolean commits) {
        if (state == State.PREPARING) {
            throw TransactionMessages.underWay(id);
        }
        if (state == State.PREPARED && isBranch() && !commitTried) {
            storeStep(commits ? Step.HEURISTIC_COMMIT : Step.HEURISTIC_ROLLBACK);
            heuristic = true;
            if (commits) {
                state = State.DECIDED;
            } else {
                rolledBack();
            }
            TransactionMessages.decidedByHand(head.orElseThrow(), commits);
        }
    }

    /** Drops the record of an operator's decision, and returns whether there was one. */
    synchronized boolean forget() {
        if (!state.isDecided()) {
            throw TransactionMessages.undecided(id);
        }
        if (!heuristic) {
            return false;
        }
        storeStep(Step.FORGOTTEN);
        heuristic = false;
        return true;
    }

    private void storeStep(Step step) {
        notes.add(services.store().putUrgentNote(TransactionNotes.step(id, step)));
    }

    /** Removes its last notes if nothing depends on them any more, and returns whether it has. */
    synchronized boolean finish() {
        if (heuristic || !isThrough() || deposit.isOpen()) {
            return false;
        }
        services.store().removeNotes(notes, Durability.MEMORY);
        notes.clear();
        if (executed != null) {
            // The decision record now joins the bounded history of committed ids, from which newer
            // ones evict it. That must follow the removal of the transaction's other notes. A
            // restart that found those notes without the decision would take the transaction for
            // undecided.
            services.remember(executed, sender.owner(), id);
            executed = null;
        }
        services.memory().release(sender.owner(), bytes);
        bytes = 0;
        if (overdue) {
            overdue = false;
            TransactionMessages.ended(id, state);
        }
        return true;
    }

    /** Logs once that it waits for a decision. Unless it is a branch, it is listed as undecided. */
    synchronized void await(String reason) {
        if (state != State.PREPARED || overdue || isEmpty()) {
            return;
        }
        overdue = true;
        if (head.isPresent()) {
            TransactionMessages.waits(head.get(), reason);
            return;
        }
        UndecidedTransaction listed = operations.undecided(reason);
        undecidedEntry = listed;
        TransactionMessages.waits(listed);
    }

    Optional<UndecidedTransaction> undecided() {
        return state == State.PREPARED ? Optional.ofNullable(undecidedEntry) : Optional.empty();
    }

    /** Returns the state as a transaction manager sees it; UNKNOWN during the preparation. */
    BranchState branchState() {
        State now = state;
        if (now.isCommitted()) {
            return heuristic ? BranchState.HEURISTIC_COMMIT : BranchState.COMMITTED;
        }
        if (now == State.ROLLED_BACK) {
            return heuristic ? BranchState.HEURISTIC_ROLLBACK : BranchState.ROLLED_BACK;
        }
        return now == State.PREPARED ? BranchState.PREPARED : BranchState.UNKNOWN;
    }

    synchronized List<DeferredOperation> operations() {
        return operations.list();
    }

    /** Returns whether it has the start of a workflow, without waiting for its monitor. */
    boolean starts(String workflow) {
        return operations.starts(workflow);
    }
}
