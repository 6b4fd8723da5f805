package io.mpreg.api.cdi.node;

import io.mpreg.api.Attachment;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Registration;
import io.mpreg.api.Ulid;
import io.mpreg.api.spi.Bridge;
import io.mpreg.api.spi.EarlyDeclarer;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.client.Receiver;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a starting application that need the cluster, while the node in its server has
 * not joined. WildFly opens the cluster's port only after its applications have started.
 *
 * <p>The first such operation waits for the join as usual, in case it comes. After that none waits:
 * declarations are made in order once the node has joined, then consumers start, and messages go to
 * the node's disk as {@linkplain EarlyOperations early operations}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class EarlyStart {

    private static final System.Logger LOG = System.getLogger(EarlyStart.class.getName());
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int MAX_DECLARATIONS = 10_000;

    private record Declaration(
            String description, Identity actor, Function<MpregClient, ?> action) {}

    private final NodeTracker node;

    /** Whether an operation has waited in vain, and the declarations are not made yet. */
    private volatile boolean deferring;

    /** Whether a message has waited in vain for the bindings of a node that serves alone. */
    private volatile boolean unrouted;

    // Guarded by this.
    private final Deque<Declaration> declarations = new ArrayDeque<>();
    private final List<TrackedRegistration<?>> registrations = new ArrayList<>();
    private @Nullable Runnable releaseMessages;
    private boolean closed;

    EarlyStart(NodeTracker node) {
        this.node = node;
    }

    /** Returns whether operations take the early way now. */
    public boolean isDeferring() {
        return deferring;
    }

    /** Returns whether queues or bindings are yet to be made. */
    public boolean hasDeclarations() {
        if (!deferring) {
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
        Optional<T> deferred =
                deferring || (byTopic && isStillUnrouted()) ? replacement.get() : Optional.empty();
        if (deferred.isPresent()) {
            return deferred.get();
        }
        try {
            return operation.get();
        } catch (MpregUnavailableException e) {
            if (!beginToDefer()) {
                if (!byTopic || !lacksBindings()) {
                    throw e;
                }
                unrouted = true;
            }
            return replacement.get().orElseThrow(() -> e);
        }
    }

    private boolean isStillUnrouted() {
        if (unrouted && !lacksBindings()) {
            deliverMessages();
            unrouted = false;
        }
        return unrouted;
    }

    private boolean lacksBindings() {
        return declarer().filter(EarlyDeclarer::lacksBindings).isPresent();
    }

    /** Makes a declaration now and returns its result, or later and returns the assumed one. */
    public <T> T declare(String description, Function<MpregClient, T> action, T assumed) {
        return run(
                () -> action.apply(node.client()),
                () ->
                        defer(new Declaration(description, node.actor(), action))
                                ? Optional.of(assumed)
                                : Optional.empty());
    }

    private synchronized boolean defer(Declaration declaration) {
        if (deferring && declarations.size() >= MAX_DECLARATIONS) {
            throw MpregLimitException.of(
                    "too many queues and bindings wait for the node to join its cluster",
                    MAX_DECLARATIONS);
        }
        return deferring && declarations.add(declaration);
    }

    /**
     * Registers a consumer or a persistent subscriber now, or after the declarations.
     *
     * @param id the id that the application has chosen, if any
     */
    public <R extends Registration> TrackedRegistration<R> register(
            TrackedRegistration<R> tracked, Optional<String> id) {
        return run(
                () -> node.register(tracked),
                () -> defer(tracked, id) ? Optional.of(tracked) : Optional.empty());
    }

    private synchronized boolean defer(TrackedRegistration<?> tracked, Optional<String> id) {
        if (deferring) {
            tracked.name(id.orElseGet(() -> UUID.randomUUID().toString()));
            registrations.add(
                    tracked.shownAs(
                            node.receivers().add(Receiver.Kind.LISTENER, tracked.description())));
        }
        return deferring;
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
        return early.isPresent();
    }

    /* A bridged client cannot keep its messages behind its declarations. */
    private synchronized Optional<DeferredOperation> marked(DeferredOperation operation) {
        return Optional.of(EarlyOperations.mark(operation, Optional.empty()))
                .filter(EarlyOperations::isMarked)
                .filter(any -> releaseMessages != null || declarations.isEmpty());
    }

    private synchronized boolean beginToDefer() {
        if (!deferring && !closed && isJoining()) {
            deferring = true;
            releaseMessages = declarer().map(EarlyDeclarer::holdEarlyMessages).orElse(null);
            LOG.log(
                    System.Logger.Level.INFO,
                    "application ''{0}'' goes on before its node has joined the cluster; its queues, bindings, consumers and messages follow then",
                    node.application().name());
            node.executeLater(POLL, this::catchUp);
        }
        return deferring;
    }

    private Optional<EarlyDeclarer> declarer() {
        return node.tryAttach()
                .map(own -> own.client().transactions())
                .filter(EarlyDeclarer.class::isInstance)
                .map(EarlyDeclarer.class::cast);
    }

    private boolean isJoining() {
        return declarer()
                .map(own -> !own.hasJoined())
                .orElseGet(
                        () ->
                                node.tryAttach()
                                                .filter(
                                                        own ->
                                                                own.attachment()
                                                                        == Attachment.BRIDGED)
                                                .isPresent()
                                        && Bridge.isJoining());
    }

    private void catchUp() {
        boolean done = false;
        if (node.tryAttach().isPresent() && !isJoining()) {
            done = declareAll();
            // A declaration that still has to wait, as for more nodes, must not stop the messages
            // of all applications.
            release();
            done = done && finish();
        }
        if (!done) {
            node.executeLater(POLL, this::catchUp);
        }
    }

    private boolean declareAll() {
        try {
            node.prerequisites().meet();
            for (Declaration next = next(); next != null; next = next()) {
                make(next);
                synchronized (this) {
                    declarations.poll();
                }
            }
            return true;
        } catch (MpregUnavailableException | MpregTimeoutException later) {
            LOG.log(System.Logger.Level.DEBUG, "a declaration has to wait", later);
            return false;
        }
    }

    private synchronized @Nullable Declaration next() {
        return declarations.peek();
    }

    /** Ends the deferring, unless a further declaration has come. */
    private synchronized boolean finish() {
        if (declarations.isEmpty() && deferring) {
            deferring = false;
            node.registerLater(List.copyOf(registrations));
            registrations.clear();
        }
        return !deferring;
    }

    private void make(Declaration declaration) {
        try {
            var unused = declaration.action().apply(node.clientOf(declaration.actor()));
        } catch (MpregUnavailableException | MpregTimeoutException later) {
            throw later;
        } catch (RuntimeException refusal) {
            String reason = TrackedRegistrations.describe(refusal);
            LOG.log(
                    System.Logger.Level.ERROR,
                    "{0} is refused by the node: {1}",
                    declaration.description(),
                    reason);
            node.receivers().add(Receiver.Kind.LISTENER, declaration.description()).ended(reason);
        }
    }

    private void release() {
        Runnable hold;
        synchronized (this) {
            hold = releaseMessages;
            releaseMessages = null;
        }
        if (hold != null) {
            hold.run();
            deliverMessages();
        }
    }

    /* The question delivers them, so that no later message overtakes them. */
    private void deliverMessages() {
        node.tryAttach().ifPresent(own -> own.client().transactions().isJoining());
    }

    /** Drops what has not been made, because the application stops. */
    public void close() {
        synchronized (this) {
            closed = true;
            deferring = false;
            declarations.clear();
            registrations.forEach(TrackedRegistration::close);
            registrations.clear();
        }
        release();
    }
}
