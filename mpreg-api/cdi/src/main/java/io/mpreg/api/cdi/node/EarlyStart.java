package io.mpreg.api.cdi.node;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Registration;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.client.Receiver;
import io.mpreg.wire.name.TopicGrammar;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a starting application that need the cluster, while the node in its server has
 * not joined. WildFly opens the cluster's port only after its applications have started.
 *
 * <p>The first such operation waits for the join as usual, in case it comes. After that none waits.
 * Messages go to the node's disk as {@linkplain EarlyOperations early operations}. Once the node
 * has joined, the queues, bindings and consumers are made in order, and then the node delivers the
 * messages.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class EarlyStart {

    private static final System.Logger LOG = System.getLogger(EarlyStart.class.getName());
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int MAX_DECLARATIONS = 10_000;

    /**
     * The time after the join for which a declaration that has to wait, as for more nodes, holds
     * back the early messages of all applications.
     */
    private static final Duration MAX_HOLD = Duration.ofSeconds(30);

    private enum Phase {
        /** Declarations go straight to the node. */
        DIRECT,
        /** Declarations wait here, and the node holds the messages back. */
        HOLDING,
        /** Declarations still wait, but the messages had to be let go. */
        OVERDUE
    }

    /**
     * A queue, binding or consumer to be made. The first action throws if it has to wait, and the
     * second gives it up.
     */
    private record Declaration(String description, Runnable make, Runnable drop) {}

    private final NodeTracker node;
    private final NodeJoin join;
    private volatile Phase phase = Phase.DIRECT;

    /** Counts up when a message is marked as early, and again when the node has it. */
    private final AtomicLong stored = new AtomicLong();

    /** That count when the node last had no early message left. */
    private volatile long delivered;

    // Guarded by this.
    private final Deque<Declaration> declarations = new ArrayDeque<>();
    private final Set<String> boundPatterns = new LinkedHashSet<>();
    private Runnable releaseMessages = () -> {};
    private boolean closed;

    EarlyStart(NodeTracker node) {
        this.node = node;
        this.join = new NodeJoin(node);
    }

    /** Returns whether a message may have to take the early way now. */
    public boolean mayDefer(boolean byTopic) {
        return isDeferring(byTopic) || join.isFirstJoin(byTopic);
    }

    /** Returns whether queues, bindings or consumers are yet to be made. */
    public boolean hasDeclarations() {
        if (phase == Phase.DIRECT) {
            return false;
        }
        synchronized (this) {
            return !declarations.isEmpty();
        }
    }

    /** Runs an operation, or its replacement if the node has not joined. */
    public <T> T run(Supplier<T> operation, Supplier<Optional<T>> replacement) {
        return run(false, operation, replacement);
    }

    /**
     * Works like {@link #run} for a message to a topic. One node of a pair soon takes declarations
     * and sends by itself, but cannot route until it has met the other.
     */
    public <T> T route(Supplier<T> operation, Supplier<Optional<T>> replacement) {
        return run(true, operation, replacement);
    }

    private <T> T run(boolean byTopic, Supplier<T> operation, Supplier<Optional<T>> replacement) {
        if (byTopic && phase == Phase.OVERDUE) {
            refuseToOvertake();
        }
        Optional<T> deferred = isDeferring(byTopic) ? replacement.get() : Optional.empty();
        if (deferred.isPresent()) {
            return deferred.get();
        }
        try {
            return operation.get();
        } catch (MpregUnavailableException e) {
            if (!beginToDefer() && !(byTopic && join.lacksBindings())) {
                throw e;
            }
            return replacement.get().orElseThrow(() -> e);
        }
    }

    private synchronized void refuseToOvertake() {
        if (!declarations.isEmpty()) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the message could miss its receivers, because "
                            + declarations.element().description()
                            + " still waits for the cluster; see mpreg receiver ls");
        }
    }

    /*
     * A message follows the early ones until the node has delivered them, which another application may delay.
     * Only on a node that serves alone does a send to a queue pass them, or it would wait for the other node.
     */
    private boolean isDeferring(boolean byTopic) {
        if (phase != Phase.DIRECT) {
            return true;
        }
        long count = stored.get();
        if (count == delivered) {
            return false;
        }
        boolean noneLeft = join.deliverMessages();
        if (join.lacksBindings()) {
            return byTopic;
        }
        if (noneLeft) {
            delivered = count;
        }
        return !noneLeft;
    }

    /** Makes a declaration now and returns its result, or later and returns the assumed one. */
    public <T> T declare(String description, Function<MpregClient, T> action, T assumed) {
        return run(
                () -> action.apply(node.client()),
                () -> defer(description, action) ? Optional.of(assumed) : Optional.empty());
    }

    /** Makes a binding now, or later. */
    public void bind(QueueBinding binding) {
        Function<MpregClient, Boolean> action =
                client -> {
                    client.queues().bind(binding);
                    return true;
                };
        run(
                () -> action.apply(node.client()),
                () -> {
                    binding.patterns().forEach(TopicGrammar::checkPattern);
                    expect(binding);
                    return defer("the binding of queue " + binding.queue(), action)
                            ? Optional.of(true)
                            : Optional.empty();
                });
    }

    /** Notes a binding that early publications must find. */
    public synchronized void expect(QueueBinding binding) {
        if (binding.enabled() && binding.selector().isEmpty()) {
            boundPatterns.addAll(binding.patterns());
        }
    }

    private synchronized boolean defer(String description, Function<MpregClient, ?> action) {
        if (!takesDeclarations()) {
            return false;
        }
        Identity actor = node.actor();
        Receiver shown = node.receivers().add(Receiver.Kind.LISTENER, description);
        return declarations.add(
                new Declaration(description, () -> make(action, actor, shown), shown::remove));
    }

    private void make(Function<MpregClient, ?> action, Identity actor, Receiver shown) {
        try {
            var unused = action.apply(node.clientOf(actor));
            shown.remove();
        } catch (MpregUnavailableException | MpregTimeoutException later) {
            shown.waiting(TrackedRegistrations.describe(later));
            throw later;
        } catch (RuntimeException refusal) {
            String reason = TrackedRegistrations.describe(refusal);
            LOG.log(
                    System.Logger.Level.ERROR,
                    "{0} is refused by the node: {1}",
                    shown.name(),
                    reason);
            shown.ended(reason);
        }
    }

    /**
     * Registers a consumer or a persistent subscriber now, or after the earlier declarations.
     *
     * @param id the id that the application has chosen, if any
     */
    public <R extends Registration> TrackedRegistration<R> register(
            TrackedRegistration<R> tracked, Optional<String> id) {
        try {
            return run(
                    () -> {
                        node.keep(tracked);
                        return tracked;
                    },
                    () -> defer(tracked, id) ? Optional.of(tracked) : Optional.empty());
        } catch (RuntimeException e) {
            tracked.close();
            throw e;
        }
    }

    private synchronized boolean defer(TrackedRegistration<?> tracked, Optional<String> id) {
        if (!takesDeclarations()) {
            return false;
        }
        tracked.name(id.orElseGet(() -> UUID.randomUUID().toString()));
        return declarations.add(
                new Declaration(tracked.description(), () -> make(tracked), tracked::close));
    }

    /* A new group or persistent name gets only the messages that come after it. */
    private void make(TrackedRegistration<?> tracked) {
        try {
            node.place(tracked);
        } catch (RuntimeException e) {
            if (phase == Phase.HOLDING
                    && (e instanceof MpregUnavailableException
                            || e instanceof MpregTimeoutException)) {
                throw e;
            }
            LOG.log(System.Logger.Level.DEBUG, "the next attempt reports its failure", e);
        }
        node.registerLater(List.of(tracked));
    }

    private boolean takesDeclarations() {
        if (declarations.size() >= MAX_DECLARATIONS) {
            throw MpregLimitException.of(
                    "too many queues, bindings and consumers wait for the node to join its cluster",
                    MAX_DECLARATIONS);
        }
        return phase == Phase.HOLDING || phase == Phase.OVERDUE;
    }

    /**
     * Checks an operation of a transaction, and returns it with the early mark if it needs that.
     */
    public DeferredOperation checked(DeferredOperation operation, TransactionClient client) {
        Function<DeferredOperation, DeferredOperation> check =
                one -> {
                    client.check(one);
                    return one;
                };
        boolean byTopic =
                operation instanceof DeferredOperation.SendVia
                        || operation instanceof DeferredOperation.Publish;
        return run(byTopic, () -> check.apply(operation), () -> marked(operation).map(check));
    }

    /** Stores a message on the node's disk; returns false if it cannot go that way. */
    public boolean store(DeferredOperation operation, Ulid transaction) {
        Optional<DeferredOperation> early = marked(operation);
        early.ifPresent(
                one ->
                        node.client()
                                .transactions()
                                .execute(
                                        transaction, new TransactionWork(List.of(one), List.of())));
        noteStored();
        return early.isPresent();
    }

    /** Notes that the node has got an early message, which later ones must follow. */
    public void noteStored() {
        stored.incrementAndGet();
    }

    private synchronized Optional<DeferredOperation> marked(DeferredOperation operation) {
        stored.incrementAndGet();
        return Optional.of(EarlyOperations.markBeforeBindings(operation, boundPatterns))
                .filter(EarlyOperations::isMarked);
    }

    private synchronized boolean beginToDefer() {
        if (phase == Phase.DIRECT && !closed && join.isJoining()) {
            enter(Phase.HOLDING);
            LOG.log(
                    System.Logger.Level.INFO,
                    "application ''{0}'' goes on before its node has joined the cluster; its queues, bindings, consumers and messages follow then",
                    node.application().name());
            node.executeLater(POLL, this::awaitJoin);
        }
        return phase != Phase.DIRECT;
    }

    /* The new hold comes before the old one ends. */
    private synchronized void enter(Phase next) {
        Runnable before = releaseMessages;
        phase = closed ? Phase.DIRECT : next;
        releaseMessages = phase == Phase.HOLDING ? join.holdMessages() : () -> {};
        before.run();
    }

    private void awaitJoin() {
        // The node may have been replaced, and its successor has found the messages on the disk.
        enter(Phase.HOLDING);
        if (node.tryAttach().isEmpty() || join.isJoining()) {
            node.executeLater(POLL, this::awaitJoin);
        } else {
            catchUp(node.application().threads().millis());
        }
    }

    private void catchUp(long joinedAt) {
        try {
            node.prerequisites().meet();
            for (Declaration next = next(); next != null; next = next()) {
                next.make().run();
                synchronized (this) {
                    declarations.poll();
                }
            }
        } catch (RuntimeException later) {
            LOG.log(System.Logger.Level.DEBUG, "a declaration has to wait", later);
            if (node.application().threads().millis() - joinedAt >= MAX_HOLD.toMillis()) {
                enter(Phase.OVERDUE);
            }
            node.executeLater(POLL, () -> catchUp(joinedAt));
            return;
        }
        join.deliverMessages();
    }

    /**
     * Returns the next declaration. Without one, it stops taking them in the same step, or a late
     * one would be overtaken.
     */
    private synchronized @Nullable Declaration next() {
        if (declarations.isEmpty()) {
            boundPatterns.clear();
            enter(Phase.DIRECT);
        }
        return declarations.peek();
    }

    /** Drops what has not been made, because the application stops. */
    public void close() {
        List<Declaration> dropped;
        synchronized (this) {
            closed = true;
            dropped = List.copyOf(declarations);
            declarations.clear();
            enter(Phase.DIRECT);
        }
        dropped.forEach(one -> one.drop().run());
        if (!dropped.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "application ''{0}'' stops before its node has taken {1} and {2} further declarations; its next start makes them",
                    node.application().name(),
                    dropped.get(0).description(),
                    dropped.size() - 1);
        }
    }
}
