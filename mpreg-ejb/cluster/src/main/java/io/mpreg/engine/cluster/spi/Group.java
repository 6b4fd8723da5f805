package io.mpreg.engine.cluster.spi;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The port to group communication: agreed views of the members, and reliable messages between them.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Only {@link #await} and {@link #close}
 * may block.
 */
public interface Group extends AutoCloseable {

    /** Returns this member. */
    Member self();

    /** Returns the address at which the others reach this member. */
    String url();

    /**
     * Returns the threads for the work between members. Applications cannot occupy them: a function
     * that waits for another node must not hold the thread that its answer needs.
     */
    Executor workers();

    /** Begins to look for other members. The node serves alone until a view arrives. */
    void start(Listener listener);

    /**
     * Sends a message of at most 64 KiB. It arrives once and in order unless one side excludes the
     * other from its view. The engine has one send in flight per member, and gathers frames
     * meanwhile.
     *
     * @param message belongs to the group from now on
     * @param done always called once, on any thread, when the group can take the next message for
     *     this member
     */
    void send(Member to, byte[] message, int length, Runnable done);

    /**
     * Blocks until a future that depends on other members is done. A simulator runs its network
     * meanwhile.
     */
    default void await(CompletableFuture<?> future) {
        future.handle((value, failure) -> true).join();
    }

    /** Works like {@link #await(CompletableFuture)}, but returns after a limit or an interrupt. */
    default void await(CompletableFuture<?> future, Duration limit) {
        try {
            future.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The caller asks the future.
        }
    }

    /** Returns whether the group has been closed, so that its workers may refuse tasks for good. */
    default boolean isClosed() {
        return false;
    }

    /** Sets the greetings, before the start. */
    default void greetWith(Greetings greetings) {}

    /** Sets the test of the peers' releases, before the start. */
    default void admitBy(ReleaseCheck check) {}

    /** Returns the release of a member, which may be this one. It takes no lock of the engine. */
    default ReleaseLevel release(Member member) {
        return ReleaseLevel.CURRENT;
    }

    /** Returns how far the nodes that the configuration names are found. */
    default Discovery discovery() {
        return Discovery.NOBODY;
    }

    /** Returns the member table as a place for signs of life, if the cluster has one. */
    default Optional<VoteTable> memberTable() {
        return Optional.empty();
    }

    /** Leaves the group, after the messages that were sent. */
    @Override
    void close();

    /** The events of a group. */
    interface Listener {
        /**
         * Installs a view. Calls are serial.
         *
         * @param members all members in their agreed order, this one included
         * @param merged whether the view joins groups that were apart
         */
        void view(List<Member> members, boolean merged);

        /**
         * Handles a message, whose bytes are valid during the call. Calls are serial per sender.
         */
        void receive(Member from, byte[] bytes, int offset, int length);
    }

    /** Returns false if all work must run on the workers, as in a simulation. */
    default boolean allowsThreads() {
        return true;
    }
}
