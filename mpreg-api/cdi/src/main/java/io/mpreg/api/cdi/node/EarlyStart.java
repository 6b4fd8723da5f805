package io.mpreg.api.cdi.node;

import static io.mpreg.api.spi.EarlyDeclarer.TOPICS;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Registration;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.declaration.DurableReceiver;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.spi.EarlyDeclarer;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.wire.name.TopicGrammar;
import io.mpreg.wire.transaction.EarlyDeclaration;
import io.mpreg.wire.transaction.RefusalKind;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The operations of a starting application that need the cluster, while the node in its server has
 * not joined. WildFly opens the cluster's port only after its applications have started.
 *
 * <p>The first such operation waits for the join as usual, in case it comes. After that none waits:
 * messages and {@linkplain EarlyDeclaration declarations} go to the node's disk, and the node
 * carries them out in order, even if the application has stopped by then. Later operations take the
 * same way as long as they could overtake one of these.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class EarlyStart {

    private final NodeTracker node;
    private final NodeJoin join;
    private final EarlyListeners listeners;
    private final DeferredOperations ids =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());

    /** Counts up when an operation is marked as early, and again when the node has it. */
    private final AtomicLong stored = new AtomicLong();

    /** That count when the node last had no early operation left. */
    private volatile long delivered;

    /** The receivers whose declarations wait for the join. */
    private final Set<DurableReceiver> undeclared = ConcurrentHashMap.newKeySet();

    // Guarded by this.
    private final Map<String, Set<EarlyDeclaration>> annotated = new LinkedHashMap<>();
    private final Set<String> boundPatterns = new LinkedHashSet<>();

    EarlyStart(NodeTracker node) {
        this.node = node;
        this.join = new NodeJoin(node);
        this.listeners = new EarlyListeners(node, join);
    }

    /**
     * Returns whether a message to a queue, or to {@link EarlyDeclarer#TOPICS}, may have to take
     * the early way now.
     */
    public boolean mayDefer(String target) {
        return isDeferring(target)
                || node.prerequisites().lacksFor(target)
                || join.isFirstJoin(target.equals(TOPICS));
    }

    /** Runs an operation for a queue, or its replacement if the node has not joined. */
    private <T> T run(String queue, Supplier<T> operation, Supplier<Optional<T>> replacement) {
        Optional<T> deferred = isDeferring(queue) ? replacement.get() : Optional.empty();
        if (deferred.isPresent()) {
            return deferred.get();
        }
        try {
            return operation.get();
        } catch (MpregUnavailableException e) {
            if (!join.isJoining() && !cannotRoute(queue)) {
                throw e;
            }
            return replacement.get().orElseThrow(() -> e);
        }
    }

    /** Works like {@link #run} for a message to a queue, after its {@link Prerequisites}. */
    public <T> T send(String queue, Supplier<T> operation, Supplier<Optional<T>> replacement) {
        return after(() -> node.prerequisites().meetForQueue(queue), queue, operation, replacement);
    }

    /** Works like {@link #run} for an operation that may concern any topic. */
    public <T> T route(Supplier<T> operation, Supplier<Optional<T>> replacement) {
        return run(TOPICS, operation, replacement);
    }

    /** Works like {@link #send} for a message to a topic. */
    public <T> T route(String topic, Supplier<T> operation, Supplier<Optional<T>> replacement) {
        return after(
                () -> node.prerequisites().meetForTopic(topic), TOPICS, operation, replacement);
    }

    /* The node may only have stored a declaration. The inner run then lets the message follow it. */
    private <T> T after(
            Runnable declarations,
            String target,
            Supplier<T> operation,
            Supplier<Optional<T>> replacement) {
        if (node.prerequisites().areMet()) {
            return run(target, operation, replacement);
        }
        return run(
                target,
                () -> {
                    declarations.run();
                    return run(target, operation, replacement);
                },
                replacement);
    }

    /* One node of a pair soon takes declarations and sends by itself, but cannot route until it has met the other. */
    private boolean cannotRoute(String target) {
        return target.equals(TOPICS) && join.lacksBindings();
    }

    private boolean isDeferring(String target) {
        long count = stored.get();
        if (count == delivered) {
            return false;
        }
        if (isInForce()) {
            delivered = count;
            return false;
        }
        return cannotRoute(target) || join.delays(target);
    }

    /** Returns whether the node has met its cluster, and has carried out all that it has stored. */
    boolean isInForce() {
        return join.deliverMessages() && !join.lacksBindings();
    }

    /** Creates a queue now, or later; then it counts as new. */
    public boolean create(QueueSpec queue) {
        return run(
                queue.name(),
                () -> node.client().queues().create(queue),
                () -> {
                    declare(EarlyDeclaration.of(queue), node.actor());
                    return Optional.of(true);
                });
    }

    /** Makes a binding now, or later. */
    public void bind(QueueBinding binding) {
        run(
                binding.queue(),
                () -> {
                    node.client().queues().bind(binding);
                    return true;
                },
                () -> {
                    binding.patterns().forEach(TopicGrammar::checkPattern);
                    declare(EarlyDeclaration.of(binding), node.actor());
                    return Optional.of(true);
                });
    }

    /** Declares a receiver now, or after the join and behind the listeners that wait for it. */
    public void declare(DurableReceiver receiver) {
        run(
                receiver.kind() == DurableReceiver.Kind.GROUP ? receiver.name() : "",
                () -> {
                    node.clientOf(Identity.NONE).declarations().declare(receiver);
                    return true;
                },
                () -> {
                    if (undeclared.add(receiver)) {
                        listeners.add(declaration(receiver));
                    }
                    return Optional.of(true);
                });
    }

    private TrackedRegistration<Registration> declaration(DurableReceiver receiver) {
        return new TrackedRegistration<>(
                "the declaration of " + receiver,
                (client, id) -> {
                    // The registration is repeated at each new node, but the cluster has it by
                    // then.
                    if (undeclared.contains(receiver)) {
                        client.declarations().declare(receiver);
                        undeclared.remove(receiver);
                    }
                    return new Registration() {
                        @Override
                        public String id() {
                            return receiver.name();
                        }

                        @Override
                        public void close() {}
                    };
                });
    }

    /** Ends a declaration, also one that waits for the join. */
    public boolean remove(DurableReceiver receiver) {
        boolean waited = undeclared.remove(receiver);
        return node.clientOf(Identity.NONE).declarations().remove(receiver) || waited;
    }

    /**
     * Notes a declaration of an annotation, which must precede the early operations that rely on
     * it.
     */
    synchronized void expect(EarlyDeclaration declaration) {
        annotated
                .computeIfAbsent(declaration.queue().orElse(TOPICS), queue -> new LinkedHashSet<>())
                .add(declaration);
    }

    /** Has a node make a declaration at once, or store it if it has not joined. */
    void declareNow(MpregClient client, EarlyDeclaration declaration) {
        commit(client, declaration);
        // Until its next pass, the node holds back the rows that depend on it.
        join.deliverMessages();
    }

    private void commit(MpregClient client, EarlyDeclaration declaration) {
        commit(client, ids.nextId(), declaration.toOperation(ids.nextId()));
    }

    /** Registers a consumer now, or after the join. */
    public <R extends Registration> TrackedRegistration<R> register(
            TrackedRegistration<R> tracked, ConsumerSpec spec) {
        return register(tracked, spec.id(), spec.queue(), () -> EarlyDeclaration.of(spec));
    }

    /** Registers a persistent subscriber now, or after the join. */
    public <R extends Registration> TrackedRegistration<R> register(
            TrackedRegistration<R> tracked, SubscriptionSpec spec) {
        return register(tracked, spec.id(), "", () -> EarlyDeclaration.of(spec));
    }

    private <R extends Registration> TrackedRegistration<R> register(
            TrackedRegistration<R> tracked,
            Optional<String> id,
            String queue,
            Supplier<EarlyDeclaration> declaration) {
        try {
            return run(
                    queue,
                    () -> {
                        node.keep(tracked);
                        return tracked;
                    },
                    () -> {
                        tracked.name(id.orElseGet(() -> UUID.randomUUID().toString()));
                        listeners.add(tracked);
                        declare(declaration.get(), Identity.NONE);
                        return Optional.of(tracked);
                    });
        } catch (RuntimeException e) {
            tracked.close();
            throw e;
        }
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
        return after(
                () -> node.prerequisites().meet(operation),
                byTopic ? TOPICS : operation.target(),
                () -> check.apply(operation),
                () -> marked(operation).map(check));
    }

    /** Stores a message on the node's disk; returns false if it cannot go that way. */
    public boolean store(DeferredOperation operation, Ulid transaction) {
        // A submission needs no mark: the node repeats it until it succeeds.
        Optional<DeferredOperation> early =
                operation instanceof DeferredOperation.Call
                        ? Optional.of(operation)
                        : marked(operation);
        early.ifPresent(one -> commit(node.client(), transaction, one));
        return early.isPresent();
    }

    /** Notes that the node has got an early operation, which later ones must follow. */
    public void noteStored() {
        stored.incrementAndGet();
    }

    private void commit(MpregClient client, Ulid transaction, DeferredOperation operation) {
        client.transactions()
                .execute(transaction, new TransactionWork(List.of(operation), List.of()));
        noteStored();
    }

    private synchronized Optional<DeferredOperation> marked(DeferredOperation operation) {
        noteStored();
        declareAnnotated(operation instanceof DeferredOperation.Send ? operation.target() : TOPICS);
        return Optional.of(EarlyOperations.markBeforeBindings(operation, boundPatterns))
                .filter(EarlyOperations::isMarked);
    }

    private synchronized void declare(EarlyDeclaration declaration, Identity actor) {
        if (declaration.kind() != EarlyDeclaration.Kind.QUEUE) {
            declaration.queue().ifPresent(this::declareAnnotated);
        }
        write(declaration, actor);
        // A relay would make that of a user with the rights of the application.
        if (actor.isNone()) {
            node.prerequisites().addStored(declaration);
        }
    }

    /* No sooner than needed, because startup code may create the same queue with settings that an annotation cannot give. */
    private void declareAnnotated(String target) {
        for (var all = annotated.entrySet().iterator(); all.hasNext(); ) {
            var queue = all.next();
            boolean bound =
                    queue.getValue().stream()
                            .anyMatch(one -> one.kind() == EarlyDeclaration.Kind.BINDING);
            if (queue.getKey().equals(target) || (bound && target.equals(TOPICS))) {
                queue.getValue().forEach(this::writeAnnotated);
                all.remove();
            }
        }
    }

    private void writeAnnotated(EarlyDeclaration declaration) {
        try {
            write(declaration, Identity.NONE);
        } catch (MpregException e) {
            // The annotation's own registration reports a refusal, which must not stop all
            // messages.
            if (RefusalKind.isTransient(e)) {
                throw e;
            }
        }
    }

    private void write(EarlyDeclaration declaration, Identity actor) {
        commit(node.clientOf(actor), declaration);
        if (declaration.kind() == EarlyDeclaration.Kind.BINDING) {
            QueueBinding binding = declaration.asBinding();
            if (binding.enabled() && binding.selector().isEmpty()) {
                boundPatterns.addAll(binding.patterns());
            }
        }
    }

    /** Drops the listeners that have not attached, because the application stops. */
    public void close() {
        listeners.close();
    }
}
