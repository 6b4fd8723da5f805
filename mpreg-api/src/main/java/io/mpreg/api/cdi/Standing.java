package io.mpreg.api.cdi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.topic.Subscription;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
final class Standing<R extends Registration> {

    private static final System.Logger LOG = System.getLogger(Standing.class.getName());

    private static final long LONGEST_PLACING_MS = 1000;

    private final String what;
    private final Making<R> making;
    private final ReentrantLock placing = new ReentrantLock();
    private final AtomicBoolean open = new AtomicBoolean(true);
    private volatile @Nullable Placed<R> placed;
    private volatile boolean abandoned;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /**
     * Creates a registration that no node has yet.
     *
     * @param what a description for the log, such as {@code subscription to orders.#}
     */
    Standing(String what, Making<R> making) {
        this.what = what;
        this.making = making;
    }

    /** Registers with a node. */
    @FunctionalInterface
    interface Making<R> {

        /**
         * Registers with the client's node.
         *
         * @param id the id at the previous node, which must be reused
         */
        R make(MpregClient client, Optional<String> id);
    }

    private record Placed<R>(Reached at, R registration) {}

    String what() {
        return what;
    }

    boolean isOpen() {
        return open.get();
    }

    boolean isAt(Reached node) {
        Placed<R> now = placed;
        return now != null && now.at() == node;
    }

    String id() {
        return current().id();
    }

    /** Returns the registration at the most recent node. */
    R current() {
        Placed<R> now = placed;
        if (now == null) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, what + " is not in place yet");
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
    boolean place(Reached node, Predicate<Reached> isCurrent) {
        placing.lock();
        try {
            if (!isCurrent.test(node)) {
                return false;
            }
            if (!open.get() || isAt(node)) {
                return true;
            }
            Placed<R> before = placed;
            Optional<String> id =
                    Optional.ofNullable(before).map(Placed::registration).map(Registration::id);
            if (before != null) {
                quietly(before.registration());
            }
            R made = making.make(node.client(), id);
            placed = new Placed<>(node, made);
            if (abandoned) {
                quietly(made);
            } else if (made instanceof Subscription subscription) {
                subscription.ended().whenComplete((none, why) -> endedAt(made, why));
            } else if (made instanceof Consumer consumer) {
                consumer.ended().whenComplete((none, why) -> endedAt(made, why));
            }
            return true;
        } finally {
            placing.unlock();
        }
    }

    /*
     * Closes this registration if the node has ended it with a failure. A stopping node ends it normally, and the next node gets it again.
     */
    private void endedAt(R made, @Nullable Throwable why) {
        Placed<R> now = placed;
        if (why != null
                && now != null
                && now.registration() == made
                && open.compareAndSet(true, false)) {
            LOG.log(System.Logger.Level.WARNING, "{0} has ended: {1}", what, why.getMessage());
            ended.completeExceptionally(why);
        }
    }

    /** Returns a stage that completes on close, and fails if the node ends the registration. */
    CompletionStage<Void> ended() {
        return ended;
    }

    /**
     * Ends the registration.
     *
     * @param closing closes the node's registration and returns whether it was open
     * @return the result of {@code closing}; false if the registration had ended already
     */
    boolean end(Predicate<R> closing) {
        if (!open.compareAndSet(true, false)) {
            return false;
        }
        boolean settled = awaitPlacing();
        try {
            Placed<R> now = placed;
            return now != null && closing.test(now.registration());
        } finally {
            if (settled) {
                placing.unlock();
            }
            ended.complete(null);
        }
    }

    /**
     * Waits for a registration in flight. The wait is bounded, because registering may itself wait
     * for the listener that is closing.
     */
    private boolean awaitPlacing() {
        boolean settled = false;
        try {
            settled = placing.tryLock(LONGEST_PLACING_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // A listener may also close from within the registering call, on the same thread.
        abandoned = !settled || placing.getHoldCount() > 1;
        return settled;
    }

    /** Stops tracking without a request to the node. The registration ends with its connection. */
    void leave() {
        end(registration -> true);
    }

    /** Ends the registration and ignores failures. */
    void close() {
        end(
                registration -> {
                    quietly(registration);
                    return true;
                });
    }

    private void quietly(Registration registration) {
        try {
            registration.close();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, what + " was gone with its node", e);
        }
    }
}
