package io.mpreg.api.cdi.node;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.spi.Abandonable;
import io.mpreg.api.spi.RootCause;
import io.mpreg.api.topic.Subscription;
import io.mpreg.client.Receiver;
import io.mpreg.concurrent.Futures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A function, subscription or consumer that is registered again when its node is replaced.
 *
 * <p><b>Threads.</b> Thread-safe. Closing waits briefly for a registration in flight. If that takes
 * longer, the registering thread closes it afterwards.
 */
public final class TrackedRegistration<R extends Registration> {

    private static final System.Logger LOG = System.getLogger(TrackedRegistration.class.getName());

    private static final long CLOSE_TIMEOUT_MS = 1000;

    private final String description;
    private final Registrar<R> registrar;
    private final ReentrantLock lock = new ReentrantLock();
    private final SharedAttempt<AttachedNode> attempts = new SharedAttempt<>();
    private final AtomicBoolean open = new AtomicBoolean(true);
    private volatile @Nullable Registered<R> registered;
    private volatile boolean abandoned;
    private volatile Optional<String> firstId = Optional.empty();
    private volatile @Nullable Runnable retry;
    private volatile Runnable beforeEnd = () -> {};
    private final List<Receiver> receivers = new CopyOnWriteArrayList<>();

    /** The last registration that has lost its right, or was suspended. */
    private volatile @Nullable R denied;

    private volatile boolean suspended;

    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /**
     * Creates a registration that no node has yet.
     *
     * @param description a description for the log, such as {@code subscription to orders.#}
     */
    public TrackedRegistration(String description, Registrar<R> registrar) {
        this.description = description;
        this.registrar = registrar;
    }

    /** Creates the registration of a declaration, which outlasts the application. */
    public static TrackedRegistration<Registration> ofDeclaration(
            String description, java.util.function.Consumer<MpregClient> declare) {
        return new TrackedRegistration<>(
                description,
                (client, id) -> {
                    declare.accept(client);
                    return new Declared(description);
                });
    }

    private record Declared(String id) implements Registration {
        @Override
        public void close() {}
    }

    /** Registers with a node. */
    @FunctionalInterface
    public interface Registrar<R> {

        /**
         * Registers with the client's node.
         *
         * @param id the id at the previous node, which must be reused
         */
        R register(MpregClient client, Optional<String> id);
    }

    private record Registered<R>(AttachedNode at, R registration) {}

    /** Makes a receiver show the state of this registration, and returns this. */
    public TrackedRegistration<R> shownAs(Receiver shown) {
        receivers.add(shown);
        return this;
    }

    /**
     * Sets an action that frees a waiting listener, because the node waits for it when the
     * application closes the registration.
     */
    public void beforeEnd(Runnable action) {
        beforeEnd = action;
    }

    /** Notes why a node lacks it. */
    void missing(AttachedNode node, String reason, boolean forGood) {
        if (isOpen() && !isAt(node)) {
            receivers.forEach(
                    forGood ? shown -> shown.ended(reason) : shown -> shown.waiting(reason));
        }
    }

    /** Returns whether any node has had it. */
    public boolean wasRegistered() {
        return registered != null;
    }

    String description() {
        return description;
    }

    /** Returns whether neither the application nor a node has ended the registration. */
    public boolean isOpen() {
        return open.get();
    }

    /**
     * Keeps the registration open when a rule ends it, and sets the action that has it made again.
     */
    void whenDenied(Runnable action) {
        retry = action;
    }

    /** Ends it at its node, without a wait for its listener, until {@link #resume}. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    public void suspend() {
        lock.lock();
        try {
            suspended = true;
            Registered<R> now = registered;
            if (now != null && now.registration() != denied) {
                denied = now.registration();
                if (now.registration() instanceof Abandonable waits) {
                    waits.abandon();
                }
                closeQuietly(now.registration());
            }
        } finally {
            lock.unlock();
        }
    }

    /** Has it made again. */
    public void resume() {
        suspended = false;
        Optional.ofNullable(retry).ifPresent(Runnable::run);
    }

    @SuppressWarnings("ReferenceEquality") // the same instance
    boolean isAt(AttachedNode node) {
        Registered<R> now = registered;
        return now != null && now.at().isSame(node) && now.registration() != denied;
    }

    /** Returns its id. One that no node has had yet keeps the id that it was given. */
    public String id() {
        return registered == null && firstId.isPresent() ? firstId.get() : current().id();
    }

    /** Gives it an id before its first registration. */
    void name(String id) {
        firstId = Optional.of(id);
    }

    /** Returns the registration at the most recent node. */
    public R current() {
        Registered<R> now = registered;
        if (now == null) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, description + " is not registered yet");
        }
        return now.registration();
    }

    /**
     * Registers with a node, unless that is done already.
     *
     * @param isCurrent tests whether the node is still current, because a slow caller may bring a
     *     replaced one
     * @return false if the node is no longer current
     */
    boolean registerWith(AttachedNode node, Predicate<AttachedNode> isCurrent) {
        return lock.isHeldByCurrentThread()
                ? register(node, isCurrent)
                : attempts.run(
                        node,
                        other -> other.isSame(node) && isCurrent.test(node) && !isAt(node),
                        () -> register(node, isCurrent));
    }

    private boolean register(AttachedNode node, Predicate<AttachedNode> isCurrent) {
        lock.lock();
        try {
            if (!isCurrent.test(node)) {
                return false;
            }
            if (!isOpen() || suspended || isAt(node)) {
                return true;
            }
            Registered<R> before = registered;
            Optional<String> id =
                    Optional.ofNullable(before)
                            .map(Registered::registration)
                            .map(Registration::id)
                            .or(() -> firstId);
            if (before != null) {
                closeQuietly(before.registration());
            }
            R made = registrar.register(node.client(), id);
            registered = new Registered<>(node, made);
            receivers.forEach(Receiver::registered);
            if (abandoned) {
                closeQuietly(made);
            } else if (made instanceof Subscription subscription) {
                subscription.ended().whenComplete((none, failure) -> endedAt(made, failure));
            } else if (made instanceof Consumer consumer) {
                consumer.ended().whenComplete((none, failure) -> endedAt(made, failure));
            } else if (made instanceof PullConsumer<?> consumer) {
                consumer.ended().whenComplete((none, failure) -> endedAt(made, failure));
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Runs an attempt to register, unless one is in flight for long or on this thread. That one may
     * be waiting for the listener that calls this.
     */
    void unlessBusy(Runnable attempt) {
        if (!lock.isHeldByCurrentThread() && tryLock()) {
            try {
                attempt.run();
            } finally {
                lock.unlock();
            }
        }
    }

    private boolean tryLock() {
        try {
            return lock.tryLock(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /*
     * Closes this registration if the node has ended it with a failure. A stopping node ends it normally, and the next node gets it again.
     */
    @SuppressWarnings("ReferenceEquality") // the same instance
    private void endedAt(R made, @Nullable Throwable failure) {
        Registered<R> now = registered;
        if (failure == null || now == null || now.registration() != made) {
            return;
        }
        Runnable again = retry;
        if (again != null
                && Futures.unwrap(failure) instanceof MpregException why
                && why.code() == ErrorCode.FORBIDDEN) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} waits for its right to return: {1}",
                    description,
                    why.getMessage());
            denied = made;
            receivers.forEach(shown -> shown.waiting(String.valueOf(why.getMessage())));
            again.run();
        } else if (open.compareAndSet(true, false)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} has ended: {1}",
                    description,
                    failure.getMessage());
            receivers.forEach(shown -> shown.ended(RootCause.describe(Futures.unwrap(failure))));
            ended.completeExceptionally(failure);
        }
    }

    /** Returns a stage that completes on close, and fails if the node ends the registration. */
    public CompletionStage<Void> ended() {
        return ended;
    }

    /**
     * Ends the registration.
     *
     * @param closing closes the node's registration and returns whether it was open
     * @return the result of {@code closing}; false if the registration had ended already
     */
    public boolean end(Predicate<R> closing) {
        receivers.forEach(Receiver::remove);
        if (!open.compareAndSet(true, false)) {
            return false;
        }
        beforeEnd.run();
        boolean settled = awaitRegistration();
        try {
            Registered<R> now = registered;
            return now != null && closing.test(now.registration());
        } finally {
            if (settled) {
                lock.unlock();
            }
            ended.complete(null);
        }
    }

    /**
     * Waits for a registration in flight. The wait is bounded, because registering may itself wait
     * for the listener that is closing.
     */
    private boolean awaitRegistration() {
        boolean settled = tryLock();
        // A listener may also close from within the registering call, on the same thread.
        abandoned = !settled || lock.getHoldCount() > 1;
        return settled;
    }

    /** Stops tracking without a request to the node. The registration ends with its connection. */
    public void detach() {
        end(registration -> true);
    }

    /** Ends the registration and ignores failures. */
    public void close() {
        end(
                registration -> {
                    closeQuietly(registration);
                    return true;
                });
    }

    private void closeQuietly(Registration registration) {
        try {
            registration.close();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, description + " had already ended with its node", e);
        }
    }
}
