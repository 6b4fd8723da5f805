package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.spi.StoredNote;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Goes on with the deposited transactions of other nodes. Any node decides a branch whose node is
 * away. With a witness, the registry's leader finishes the transactions of an absent holder, as far
 * as both may do that without a duplicate. The others wait until the holder is forgotten or
 * returns.
 *
 * <p><b>Threads.</b> Thread-safe. Every method blocks.
 */
final class Takeovers {
    private static final Logger LOG = System.getLogger(Takeovers.class.getName());
    private static final Duration REVIEW = Duration.ofSeconds(1);

    /** The reviews for which a holder must have been away. */
    private static final int ABSENT_REVIEWS = 2;

    /** Half of the sends of a node that replicas remember, so that they recognise each repeat. */
    private static final int MAX_REPEATS = 16_384;

    /** The parts of a deposit that may be written again for each review. */
    private static final int PARTS_PER_REVIEW = 8;

    private static final int NAMED_QUEUES = 5;

    private final Cluster cluster;
    private final TransactionTable table;
    private final TransactionServices services;
    private final OutboxDeliveries outbox;
    private final Deposits deposits;
    private final InheritedCommits inherited;
    private final String self;
    private final Set<Ulid> adopting = ConcurrentHashMap.newKeySet();

    /**
     * The messages of the deposits of {@link ParkedCommits} that this node has found still parked.
     */
    private final Map<Ulid, Set<Ulid>> parked = new ConcurrentHashMap<>();

    /** The deposits that the last review has seen. Most have ended by the next. */
    private Set<Ulid> seen = Set.of();

    private final Map<String, Absence> absences = new ConcurrentHashMap<>();
    private long reviews;

    /** One absence of a node. */
    private static final class Absence {
        int reviews;

        /** The messages that this node has sent in its place. */
        int repeats;

        /** Its deposits that no other node may finish. */
        final Set<Ulid> waiting = new HashSet<>();

        /** The queues of those, in which its later commits must not overtake them. */
        final Set<String> blocked = new TreeSet<>();

        /** The description of those for an operator; empty without any. */
        volatile String trouble = "";
    }

    Takeovers(
            Cluster cluster,
            TransactionTable table,
            TransactionServices services,
            OutboxDeliveries outbox) {
        this.cluster = cluster;
        this.table = table;
        this.services = services;
        this.outbox = outbox;
        this.deposits = services.deposits().orElseThrow();
        this.inherited = new InheritedCommits(cluster.self(), table, services);
        this.self = cluster.self().node();
    }

    void start() {
        cluster.workers().repeat(REVIEW, this::review);
    }

    /** Decides a branch that no member has; empty if it has no deposit either. */
    Optional<BranchState> decide(Ulid id, Deposit.Decision decision, Consumer<Caller> authorize) {
        Optional<Deposit> found = deposits.read(id);
        if (found.isPresent() && !found.get().isDecided()) {
            TransactionHead head =
                    head(id, found.get()).orElseThrow(() -> TransactionMessages.underWay(id));
            authorize.accept(head.sender());
            found = deposits.claim(id, decision);
            attempt(() -> adopt(id));
        }
        return found.map(
                deposit ->
                        deposit.decision() == Deposit.Decision.COMMIT
                                ? BranchState.COMMITTED
                                : BranchState.ROLLED_BACK);
    }

    /** Describes the committed transactions that wait for an absent node, by its id. */
    Map<String, String> waiting() {
        Map<String, String> all = new HashMap<>();
        absences.forEach((node, absence) -> all.put(node, absence.trouble));
        all.values().removeIf(String::isEmpty);
        return all;
    }

    /** Returns whether {@link #decide} may find a deposit. */
    boolean mayHave(Ulid id) {
        return deposits.hasLeader() || deposits.known().containsKey(id);
    }

    /**
     * Returns the undecided branches that may be between two nodes, so that no listing misses them.
     */
    Stream<TransactionHead> inTransit() {
        return undecided(head -> cluster.member(head.node()).isEmpty());
    }

    /**
     * Returns the undecided branches that this node has prepared and lost with its disk. Open
     * Liberty asks only once.
     *
     * @throws MpregException UNAVAILABLE while a node with an empty disk cannot tell
     */
    Stream<TransactionHead> lostHere() {
        if (deposits.hasStartedEmpty()
                && !services.store().hasJoined()
                && table.all().noneMatch(PreparedTransaction::isBranch)) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "this node has started with an empty data folder, and its cluster may have its branches; try again when it has joined");
        }
        return deposits.hasLeader()
                ? undecided(
                        head ->
                                head.node().equals(self)
                                        && table.find(head.id()).isEmpty()
                                        && table.outcome(head.id()).isEmpty())
                : Stream.empty();
    }

    private Stream<TransactionHead> undecided(Predicate<TransactionHead> chosen) {
        return deposits.known().entrySet().stream()
                .filter(one -> !one.getValue().isDecided())
                .flatMap(one -> head(one.getKey(), one.getValue()).stream())
                .filter(head -> head.isBranch() && chosen.test(head))
                .filter(
                        head ->
                                deposits.read(head.id())
                                        .filter(deposit -> !deposit.isDecided())
                                        .isPresent());
    }

    private Optional<TransactionHead> head(Ulid id, Deposit deposit) {
        return deposit.isWhole()
                ? deposits.notes(id, deposit)
                        .map(notes -> TransactionNotes.readHead(ByteBuffer.wrap(notes.get(0))))
                : Optional.empty();
    }

    /** Deposits the branches that lack it, until the first failure. */
    void depositAll(boolean leaving) {
        attempt(
                () ->
                        table.all()
                                .filter(
                                        one ->
                                                one.isBranch()
                                                        && !one.isCommitting()
                                                        && one.branchState() == BranchState.PREPARED
                                                        && !one.deposit.isStored())
                                .forEach(one -> one.depositLate(leaving)));
    }

    private void review() {
        if (!deposits.hasLeader()) {
            return;
        }
        reviews++;
        Set<String> away = cluster.standing().away();
        absences.keySet().retainAll(away);
        away.forEach(node -> absences.computeIfAbsent(node, any -> new Absence()).reviews++);
        depositAll(false);
        services.store().inherited().forEach(queue -> attempt(() -> inherited.deposit(queue)));
        Map<Ulid, Deposit> known = deposits.known();
        Map<Ulid, Long> since = new TreeMap<>();
        known.forEach(
                (id, deposit) -> {
                    if (seen.contains(id)) {
                        since.put(
                                id,
                                isOrphan(id, deposit)
                                        ? head(id, deposit).map(TransactionHead::since).orElse(0L)
                                        : 0);
                    }
                });
        since.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .forEach(id -> attempt(() -> review(id, Objects.requireNonNull(known.get(id)))));
        seen = known.keySet();
        parked.keySet().retainAll(seen);
        attempt(() -> deposits.pledges.review(this::keepsPledge));
    }

    private boolean keepsPledge() {
        return table.all()
                .filter(one -> one.isBranch() && BranchPledges.covers(one.sender))
                .allMatch(one -> one.deposit.isPledged());
    }

    private boolean isOrphan(Ulid id, Deposit deposit) {
        return deposit.holder().equals(self)
                ? table.find(id).isEmpty()
                : absences.containsKey(deposit.holder())
                        || !cluster.standing().nodes().contains(deposit.holder());
    }

    private void review(Ulid id, Deposit deposit) {
        table.checkOpen();
        Set<String> nodes = cluster.standing().nodes();
        if (deposit.isWhole() && !nodes.contains(deposit.holder())) {
            // The node responsible for this transaction has been removed from the cluster. Only the
            // registry's leader takes such transactions over, the oldest first, so that their
            // messages keep their order.
            if (deposits.isLeader()) {
                deposits.succeed(id, deposit.holder());
                adopt(id);
            }
            return;
        }
        Absence absence = absences.get(deposit.holder());
        if (absence != null
                && absence.reviews >= ABSENT_REVIEWS
                && !absence.waiting.contains(id)
                && deposit.isWhole()
                && deposits.isLeader()
                && deposits.failsOver()
                && deposits.notes(id, deposit)
                        .filter(notes -> relieve(id, deposit, notes, absence))
                        .isPresent()) {
            adopt(id);
            return;
        }
        if (deposit.decision() == Deposit.Decision.COMMIT
                && !deposit.holder().equals(self)
                && deposits.failsOver()
                && deposit.keepers().contains(self)) {
            // Another node has sent messages that may be parked here too. If those waited for room,
            // the replicas could forget that they have had them.
            services.store().forceCommits();
        }
        for (String keeper : deposit.keepers()) {
            if (!nodes.contains(keeper)) {
                var unused = deposits.release(id, keeper);
            }
        }
        PreparedTransaction own = table.find(id).orElse(null);
        Set<Ulid> messages = parked.get(id);
        if (own != null) {
            follow(own, deposit);
            if (own.isThrough()
                    && !own.isAdopted()
                    && own.deposit.awaitsMessages()
                    && depositRest(id, deposit)) {
                synchronized (own) {
                    own.deposit.sending(Stream.empty());
                }
                table.conclude(own);
            }
        } else if (messages != null) {
            if (!isAnyParked(messages) || depositRest(id, deposit)) {
                var unused = deposits.release(id, self);
            }
        } else if (deposit.keepers().contains(self)) {
            adopt(id);
        }
    }

    /**
     * Asks to become the holder in the place of an absent one, and returns whether it has asked.
     * That node may still run. Replicas recognise a repeated message, and a workflow has its id,
     * but a queue without replicas or a live subscriber could get a message twice.
     */
    private boolean relieve(Ulid id, Deposit deposit, List<byte[]> notes, Absence absence) {
        List<TransactionNotes.Prepared> prepared = TransactionNotes.operations(notes).toList();
        List<DeferredOperation> operations =
                prepared.stream().map(TransactionNotes.Prepared::operation).toList();
        if (!deposit.isDecided()) {
            return deposits.isRevocable(
                            TransactionNotes.readHead(ByteBuffer.wrap(notes.get(0))), operations)
                    && deposits.claim(id, Deposit.Decision.ROLLBACK).isPresent();
        }
        if (deposit.decision() == Deposit.Decision.COMMIT) {
            List<String> queues =
                    prepared.stream().flatMap(note -> note.queues().stream()).toList();
            absence.repeats += queues.size();
            if (absence.repeats > MAX_REPEATS
                    || queues.stream().anyMatch(absence.blocked::contains)
                    || !queues.stream().allMatch(services.store()::isReplicated)
                    || operations.stream()
                            .anyMatch(
                                    one ->
                                            one instanceof DeferredOperation.Publish
                                                    || EarlyOperations.isMarked(one))) {
                absence.waiting.add(id);
                absence.blocked.addAll(queues);
                absence.trouble =
                        "number: %d, first queues: %s. Start the node, or run 'mpreg node forget %s'"
                                .formatted(
                                        absence.waiting.size(),
                                        absence.blocked.stream().limit(NAMED_QUEUES).toList(),
                                        deposit.holder());
                LOG.log(
                        Logger.Level.WARNING,
                        "MPREG-1503: committed transaction {0} waits for node ''{1}'', because another node could repeat or reorder a part of it; start that node, or run ''mpreg node forget''",
                        id,
                        deposit.holder());
                return false;
            }
        }
        return deposits.succeed(id, deposit.holder()).isPresent();
    }

    /** Returns whether a smaller deposit now has all that is left to do of an own commit. */
    private boolean depositRest(Ulid id, Deposit deposit) {
        return deposit.holder().equals(self)
                && deposit.decision() == Deposit.Decision.COMMIT
                && deposit.isWhole()
                && deposits.failsOver()
                && reviews % (1 + deposit.parts() / PARTS_PER_REVIEW) == 0
                && services.store().inherited().isEmpty()
                && deposits.notes(id, deposit)
                        .flatMap(notes -> ParkedCommits.rest(notes, services))
                        .filter(rest -> rest.deposit().isEmpty())
                        .isPresent();
    }

    private void follow(PreparedTransaction own, Deposit deposit) {
        synchronized (own) {
            if (!own.deposit.needsClaim() || !deposit.isDecided()) {
                return;
            }
            if (own.isCommitting()
                    || (deposit.decision() == Deposit.Decision.COMMIT
                            && !own.state().isDecided())) {
                table.commit(own);
            } else {
                table.rollback(own);
            }
        }
    }

    /*
     * Takes over a transaction that is deposited in the cluster registry but is not in this node's
     * table. Check the table first, and read the deposit afterwards. A transaction leaves the table
     * only after its deposit is released, so in this order one that has just ended here is not
     * carried out again.
     */
    private void adopt(Ulid id) {
        if (!adopting.add(id)) {
            return;
        }
        try {
            Deposit deposit = table.find(id).isPresent() ? null : deposits.read(id).orElse(null);
            // An atomic commit that only sends ends with a restart. Its deposit stays until
            // InheritedCommits has replaced it.
            if (deposit == null
                    || (services.executed().contains(id)
                            && !services.store().inherited().isEmpty())) {
                return;
            }
            if (deposit.holder().equals(self)
                    && deposit.isWhole()
                    && !services.executed().contains(id)) {
                deposits.notes(id, deposit)
                        .filter(notes -> !awaitsParked(id, notes))
                        .ifPresent(notes -> follow(restore(id, deposit, notes), deposit));
            } else if (deposit.isDecided() || !deposit.isWhole()) {
                cluster.await(deposits.release(id, self));
            }
        } finally {
            adopting.remove(id);
        }
    }

    /**
     * Returns whether this node still has the messages of its own commit, which need no repetition
     * then.
     */
    private boolean awaitsParked(Ulid id, List<byte[]> notes) {
        TransactionHead head = TransactionNotes.readHead(ByteBuffer.wrap(notes.get(0)));
        Set<Ulid> messages =
                TransactionNotes.operations(notes)
                        .map(note -> note.operation().id())
                        .collect(Collectors.toSet());
        if (!head.isBranch() && head.node().equals(self) && isAnyParked(messages)) {
            parked.put(id, messages);
        }
        return parked.containsKey(id);
    }

    private boolean isAnyParked(Set<Ulid> messages) {
        return !services.store().unconfirmed(() -> messages, Set::of).isEmpty();
    }

    /** Stores the notes here, and reads them as a start would. */
    private PreparedTransaction restore(Ulid id, Deposit deposit, List<byte[]> deposited) {
        String origin = TransactionNotes.readHead(ByteBuffer.wrap(deposited.get(0))).node();
        List<byte[]> notes = new ArrayList<>(deposited);
        notes.add(TransactionNotes.step(id, TransactionNotes.Step.DEPOSITED));
        if (!origin.equals(self)) {
            notes.add(TransactionNotes.step(id, TransactionNotes.Step.ADOPTED));
        }
        if (deposit.decision() == Deposit.Decision.COMMIT) {
            notes.add(TransactionNotes.step(id, TransactionNotes.Step.COMMITTED));
        }
        long[] refs = services.store().putNotes(notes, Durability.DISK);
        RecoveredTransactions recovered = new RecoveredTransactions(services, outbox);
        for (int i = 0; i < refs.length; i++) {
            TransactionNotes.read(
                    new StoredNote(refs[i], ByteBuffer.wrap(notes.get(i))), recovered);
        }
        LOG.log(
                Logger.Level.INFO,
                "this node goes on with transaction {0} of node ''{1}''",
                id,
                origin);
        PreparedTransaction transaction = Objects.requireNonNull(recovered.transactions.get(id));
        table.resume(transaction);
        return transaction;
    }

    private static void attempt(Runnable step) {
        try {
            step.run();
        } catch (MpregException e) {
            LOG.log(Logger.Level.DEBUG, "the next review tries a deposit again", e);
        }
    }
}
