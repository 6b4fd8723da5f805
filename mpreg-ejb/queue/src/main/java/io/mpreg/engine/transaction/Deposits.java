package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.LeaderQuestions;
import io.mpreg.engine.registry.spi.LeaderService;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.time.Platform;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One node's access to the deposits. Every node has them on its heap, so new transactions are
 * refused while they take an eighth of its memory.
 *
 * <p><b>Threads.</b> Thread-safe. The methods that return a {@link Deposit} from the leader block.
 */
final class Deposits implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(8);
    private static final int PART_BYTES = 128 << 10;
    private static final int MEMORY_PART = 8;
    private static final long RETRY_AFTER_MS = 1_000;

    final BranchPledges pledges;

    private final Cluster cluster;
    private final Registry registry;
    private final LeaderQuestions leader;
    private final MemoryAccount account;
    private final long maxBytes;
    private final boolean startedEmpty;

    private final Set<String> ids = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> sizes = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();
    private final LongAdder withoutRoom = new LongAdder();

    /** Follows the registry, before the cluster starts. */
    Deposits(
            Cluster cluster,
            Registry registry,
            DeferredSends store,
            Platform platform,
            MemoryBudget memory) {
        this.pledges = new BranchPledges(cluster, registry, store);
        this.cluster = cluster;
        this.registry = registry;
        this.startedEmpty = registry.isFresh();
        this.account = memory.account("deposits");
        this.maxBytes = memory.limit() / MEMORY_PART;

        Questions questions = cluster.questions();
        this.leader = new LeaderQuestions(registry, questions, platform, PATIENCE);
        LeaderService<DepositKeeper> keeper =
                new LeaderService<>(
                        registry,
                        tenure -> new DepositKeeper(tenure, platform, questions),
                        DepositKeeper::close);
        questions.answerLater(
                DepositKeeper.STORE, (from, part) -> keeper.forQuestion().store(part));
        questions.answerLater(
                DepositKeeper.CLAIM, (from, claim) -> keeper.forQuestion().claim(claim));
        questions.answerLater(
                DepositKeeper.RELEASE, (from, release) -> keeper.forQuestion().release(release));
        registry.watch(DepositKeeper.KIND, this::changed);
        registry.watch(DepositKeeper.PART, this::partChanged);
    }

    private void changed(String id) {
        if (registry.find(DepositKeeper.KIND, id).isPresent()) {
            ids.add(id);
        } else {
            ids.remove(id);
        }
    }

    private void partChanged(String key) {
        int size =
                registry.find(DepositKeeper.PART, key).map(part -> part.value().length).orElse(0);
        int before =
                Objects.requireNonNullElse(size == 0 ? sizes.remove(key) : sizes.put(key, size), 0);
        account.release(before);
        account.add(size);
        bytes.addAndGet((long) size - before);
    }

    boolean hasStartedEmpty() {
        return startedEmpty;
    }

    /**
     * Returns whether deposits are taken over while their node is away. That can overfill a queue,
     * so it needs a witness.
     */
    boolean failsOver() {
        return cluster.standing().quorum().isSeated();
    }

    /**
     * Returns whether an atomic commit that holds deliveries is confirmed only after its claim. The
     * others may then roll it back while its node is away.
     */
    boolean isRevocable(TransactionHead head, List<DeferredOperation> operations) {
        return !head.isBranch()
                && head.acknowledgements() > 0
                && operations.stream().noneMatch(EarlyOperations::isMarked)
                && failsOver();
    }

    boolean isLeader() {
        return registry.decider().equals(Optional.of(cluster.self()));
    }

    Optional<String> leader() {
        return registry.decider().map(Member::node);
    }

    boolean hasLeader() {
        return registry.decider().isPresent();
    }

    /** Waits for an election, and returns whether there is a leader. */
    boolean awaitLeader() {
        return await(this::hasLeader);
    }

    private boolean await(BooleanSupplier condition) {
        return condition.getAsBoolean()
                || cluster.await(cluster.workers().until(condition, PATIENCE));
    }

    /**
     * Waits until the registry can take a new transaction, or refuses that. Its size does not
     * count, because one that is larger than all the room could never commit.
     */
    void admit() {
        if (await(() -> hasLeader() && bytes.get() < maxBytes)) {
            return;
        }
        if (!hasLeader()) {
            throw lackOfLeader();
        }
        withoutRoom.increment();
        throw MpregLimitException.refusal(
                "the open transactions of replicated queues fill their "
                        + maxBytes
                        + " bytes in the registry; decide those that wait, or raise mpreg.node.memory",
                maxBytes,
                RETRY_AFTER_MS);
    }

    MpregException lackOfLeader() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "a transaction of a replicated queue needs a copy in the registry: "
                        + registry.whyUndecided(),
                Map.of("uncertain", false, "retryAfterMs", RETRY_AFTER_MS));
    }

    /** Deposits the notes of a transaction that is admitted or confirmed, even beyond the room. */
    Optional<Deposit> store(Ulid id, List<byte[]> notes) {
        byte[] all = BinaryWriter.record(out -> out.list(notes, (note, to) -> to.sized(note)));
        int parts = (all.length + PART_BYTES - 1) / PART_BYTES;
        Optional<Deposit> deposit = Optional.empty();
        for (int i = 0; i < parts; i++) {
            byte[] part =
                    Arrays.copyOfRange(
                            all, i * PART_BYTES, Math.min(all.length, (i + 1) * PART_BYTES));
            deposit =
                    ask(
                            DepositKeeper.STORE,
                            new DepositKeeper.Part(id.toString(), self(), i, parts, part));
        }
        return deposit;
    }

    /** Decides a transaction and becomes its holder, unless it is decided already. */
    Optional<Deposit> claim(Ulid id, Deposit.Decision decision) {
        return ask(
                DepositKeeper.CLAIM,
                new DepositKeeper.Claim(id.toString(), self(), decision, Optional.empty()));
    }

    /** Becomes the holder, if that is still a node which is away or forgotten. */
    Optional<Deposit> succeed(Ulid id, String lost) {
        return ask(
                DepositKeeper.CLAIM,
                new DepositKeeper.Claim(
                        id.toString(), self(), Deposit.Decision.NONE, Optional.of(lost)));
    }

    /** Returns a deposit as the leader has it. */
    Optional<Deposit> read(Ulid id) {
        return claim(id, Deposit.Decision.NONE);
    }

    /** Ends a node's part in a deposit. The holder's release removes the notes. */
    CompletableFuture<?> release(Ulid id, String node) {
        return leader.ask(DepositKeeper.RELEASE, new DepositKeeper.Release(id.toString(), node));
    }

    private <Q> Optional<Deposit> ask(MemberQuestion<Q, DepositKeeper.Answer> question, Q request) {
        return cluster.questions().await(leader.ask(question, request)).deposit();
    }

    private String self() {
        return cluster.self().node();
    }

    /** Returns the deposits in this node's copy of the registry, which lags behind the leader. */
    Map<Ulid, Deposit> known() {
        Map<Ulid, Deposit> all = new TreeMap<>();
        for (String id : ids) {
            registry.find(DepositKeeper.KIND, id)
                    .ifPresent(
                            found ->
                                    all.put(Ulid.parse(id), Deposit.FORM.fromBytes(found.value())));
        }
        return all;
    }

    /** Returns the notes of a whole deposit; empty while this node's copy lacks a part. */
    Optional<List<byte[]>> notes(Ulid id, Deposit deposit) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < deposit.parts(); i++) {
            Optional<Definition> part =
                    registry.find(DepositKeeper.PART, DepositKeeper.key(id.toString(), i));
            if (part.isEmpty()) {
                return Optional.empty();
            }
            all.writeBytes(part.get().value());
        }
        return Optional.of(BinaryReader.record(all.toByteArray()).list(BinaryReader::sized));
    }

    /** Passes each metric to a registry. */
    void gauges(BiConsumer<String, Supplier<Long>> metrics) {
        metrics.accept("transactions.deposits", () -> (long) ids.size());
        metrics.accept("transactions.notDeposited", withoutRoom::sum);
    }

    @Override
    public void close() {
        leader.close();
    }
}
