package io.mpreg.engine.transaction;

import static io.mpreg.api.spi.EarlyDeclarer.TOPICS;

import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.wire.transaction.EarlyDeclaration;
import java.lang.System.Logger;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The committed transactions with {@linkplain EarlyOperations early operations}, which wait in
 * order until this node has joined its cluster. The memory for transactions bounds them.
 *
 * <p>Two things can wait much longer: a declaration, as for more nodes, and a message by topic on a
 * node that serves alone. They hold back only what may depend on them: later operations for the
 * same queue, later messages by topic, and strictly ordered messages behind one of their kind.
 *
 * <p><b>Threads.</b> Thread-safe. Locks are taken in the order {@link #forwarding}, a transaction,
 * this.
 */
final class EarlyCommits {
    private static final Logger LOG = System.getLogger(EarlyCommits.class.getName());

    /** A further target, which all strictly ordered messages share. No queue has this name. */
    private static final String STRICT = "strict order";

    private final DeferredSends queues;
    private final ReentrantLock forwarding = new ReentrantLock();
    private final AtomicInteger suspensions = new AtomicInteger();

    // Guarded by this.
    private final Map<PreparedTransaction, Entry> waiting = new LinkedHashMap<>();
    private boolean announced;

    /** The number of waiting transactions for each target. */
    private final Map<String, Integer> targets = new ConcurrentHashMap<>();

    /** Whether the last pass has left only such long waits. */
    private volatile boolean stalled;

    private record Entry(
            PreparedTransaction transaction,
            Set<String> targets,
            Optional<EarlyDeclaration.Kind> declares) {
        static Entry of(PreparedTransaction transaction) {
            Set<String> targets = new HashSet<>();
            Optional<EarlyDeclaration.Kind> declares = Optional.empty();
            for (DeferredOperation operation : transaction.operations()) {
                EarlyDeclaration declaration = EarlyDeclaration.in(operation).orElse(null);
                if (declaration != null) {
                    declares = Optional.of(declaration.kind());
                    declaration.queue().ifPresent(targets::add);
                    if (declaration.kind() != EarlyDeclaration.Kind.QUEUE) {
                        targets.add(TOPICS);
                    }
                } else {
                    target(operation).ifPresent(targets::add);
                    if (EarlyOperations.isStrictlyOrdered(operation)) {
                        targets.add(STRICT);
                    }
                }
            }
            return new Entry(transaction, targets, declares);
        }

        boolean createsQueue() {
            return declares.equals(Optional.of(EarlyDeclaration.Kind.QUEUE));
        }

        /*
         * Returns whether this transaction must wait behind an earlier one with a common target.
         * All messages that are routed by topic share the target TOPICS, and a declaration (of a
         * binding, for example) does not wait for them. If it did, the queue that it names would
         * count as blocked, and direct sends to that queue would wait for those messages too.
         */
        boolean follows(Set<String> blocked) {
            return targets.stream()
                    .anyMatch(
                            target ->
                                    blocked.contains(target)
                                            && (declares.isEmpty() || !target.equals(TOPICS)));
        }
    }

    EarlyCommits(DeferredSends queues) {
        this.queues = queues;
    }

    /** Returns whether a marked operation may have to wait, for the cluster or for earlier ones. */
    boolean isJoining() {
        return !mayForward() || !targets.isEmpty();
    }

    /** Returns whether a marked operation has to wait. */
    boolean delays(DeferredOperation marked) {
        if (EarlyOperations.isStrictlyOrdered(marked) && delays(STRICT)) {
            return true;
        }
        return marked instanceof DeferredOperation.Send
                ? delays(marked.target())
                : delays(TOPICS) || lacksBindings();
    }

    boolean delays(String target) {
        return !mayForward() || (stalled ? targets.containsKey(target) : !targets.isEmpty());
    }

    /** Returns the queue of a message, or {@code TOPICS}; empty for any other operation. */
    static Optional<String> target(DeferredOperation operation) {
        return switch (operation.kind()) {
            case SEND -> Optional.of(operation.target());
            case SEND_VIA, PUBLISH -> Optional.of(TOPICS);
            case INVALIDATE, CALL -> Optional.empty();
        };
    }

    /** Returns the targets for which a declaration of an application waits. */
    Set<String> undeclared(String application) {
        return entries().stream()
                .filter(
                        one ->
                                one.declares.isPresent()
                                        && one.transaction.sender.application().equals(application))
                .flatMap(one -> one.targets.stream())
                .collect(Collectors.toSet());
    }

    boolean lacksBindings() {
        return queues.lacksBindings();
    }

    private boolean mayForward() {
        return queues.hasJoined() && suspensions.get() == 0;
    }

    boolean hasJoined() {
        return queues.hasJoined();
    }

    /** Lets all but the creation of queues wait until the result is run. */
    Runnable suspend() {
        suspensions.incrementAndGet();
        return suspensions::decrementAndGet;
    }

    void add(PreparedTransaction committed) {
        Entry entry = Entry.of(committed);
        boolean joined = hasJoined();
        synchronized (this) {
            if (waiting.putIfAbsent(committed, entry) == null) {
                entry.targets.forEach(target -> targets.merge(target, 1, Integer::sum));
            }
            if (!announced && !joined) {
                announced = true;
                LOG.log(
                        Logger.Level.INFO,
                        "messages of starting applications wait on this node's disk until it has joined its cluster");
            }
        }
    }

    private synchronized void remove(Entry entry) {
        waiting.remove(entry.transaction);
        entry.targets.forEach(
                target ->
                        targets.computeIfPresent(
                                target, (same, count) -> count == 1 ? null : count - 1));
    }

    synchronized boolean contains(PreparedTransaction transaction) {
        return waiting.containsKey(transaction);
    }

    private synchronized List<Entry> entries() {
        return List.copyOf(waiting.values());
    }

    /**
     * Delivers on the thread of a sender, which so cannot outrun the delivery.
     *
     * @param delivery returns false if the transaction has to wait
     */
    void assist(Predicate<PreparedTransaction> delivery) {
        if (!stalled) {
            forward(delivery);
        }
    }

    /** Tries everything again, unless another thread is at it. */
    void retry(Predicate<PreparedTransaction> delivery) {
        if (!forwarding.isLocked()) {
            forward(delivery);
        }
    }

    private void forward(Predicate<PreparedTransaction> delivery) {
        if (targets.isEmpty() || !hasJoined() || forwarding.isHeldByCurrentThread()) {
            return;
        }
        forwarding.lock();
        try {
            boolean more = true;
            while (more) {
                more = pass(delivery) && !targets.isEmpty();
            }
        } finally {
            forwarding.unlock();
        }
    }

    /** Delivers what can go on, and returns whether that was all. */
    private boolean pass(Predicate<PreparedTransaction> delivery) {
        List<Entry> entries = entries();
        boolean suspended = suspensions.get() > 0;
        Set<String> blocked = new HashSet<>(lacksBindings() ? Set.of(TOPICS) : Set.of());
        boolean skipped = false;
        for (Entry entry : entries) {
            if (suspended && !entry.createsQueue()) {
                continue;
            }
            boolean follows = entry.follows(blocked);
            if (!follows && delivery.test(entry.transaction)) {
                remove(entry);
            } else if (follows || entry.declares.isPresent()) {
                blocked.addAll(entry.targets);
                skipped = true;
            } else {
                stalled = skipped;
                return false;
            }
        }
        stalled = skipped;
        return !skipped && !suspended;
    }
}
