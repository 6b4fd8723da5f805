package io.mpreg.engine.queue.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.concurrent.Futures;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stores queues, their messages and the states of the copies.
 *
 * <p>The store gives each message a reference, which is above 0 and stays valid until the message
 * is finished. The retained messages of a stream have offsets instead; see {@link StreamStore}.
 *
 * <p><b>Threads.</b> Thread-safe. No method is called under a queue's lock.
 */
public interface QueueStore extends AutoCloseable {

    /** The detail of a failure after which a restart may still find the write. */
    String MAY_BE_STORED = "mayBeStored";

    /** The group number that stands for the whole message. */
    int ALL = -1;

    /**
     * Sets the wrapper in which the store runs each batch of {@link Progress} callbacks, without
     * holding a lock. Called once, before {@link #recover}.
     */
    default void batchCallbacksWith(Consumer<Runnable> turn) {}

    /** Replays the stored data. Called once, before any read or write. */
    void recover(Recovery recovery);

    /** Stores or replaces a queue's definition, and returns when it is on stable storage. */
    void save(StoredQueue queue);

    /**
     * Removes a queue, and returns when the removal is on stable storage. A stream's retained
     * messages and cursors go with it.
     *
     * @param refs the queue's messages, which are removed too
     */
    void drop(int queue, long[] refs);

    /**
     * Returns the store of a stream's retained messages and cursors, the same one for each call
     * with that queue number. It may be called from {@link Recovery#queue} on, and for a new stream
     * before its definition is saved. The first call may wait for the disk.
     *
     * @param queue a definition whose settings have a retention
     * @throws MpregException if this store keeps no streams, or cannot open this one
     */
    default StreamStore stream(StoredQueue queue) {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST,
                "the store of queue '"
                        + queue.name()
                        + "' keeps no streams; leave out retainMs and retainBytes");
    }

    /**
     * Checks the space for a stream that another node hands over.
     *
     * @param bytes the size of that stream's files
     * @throws MpregException if this store takes no streams, or has no room for this one
     */
    default void checkRoomForStream(long bytes) {
        throw MpregException.of(ErrorCode.UNAVAILABLE, "this store cannot take a stream over");
    }

    /**
     * Stores a message.
     *
     * @throws MpregException if the store refuses the write; {@code progress} is not called then
     */
    void put(StoredMessage message, Durability level, Progress progress);

    /**
     * Stores a message for a blocking caller, on the caller's thread if that is faster.
     *
     * @throws MpregException as {@link #put}
     */
    default void putAndDrive(StoredMessage message, Durability level, Progress progress) {
        put(message, level, progress);
        drive();
    }

    /**
     * Stores a message behind every earlier {@link #finishInOrder}.
     *
     * @throws MpregException as {@link #put}
     */
    default void putInOrder(StoredMessage message, Durability level, Progress progress) {
        put(message, level, progress);
    }

    /** Removes a message, so that no later {@link #putInOrder} becomes durable before that. */
    default void finishInOrder(long ref, Durability level, Progress progress) {
        finish(ref, ALL, level, progress);
    }

    /** Returns the limit of a stored message, with its head and its headers. */
    default int maxMessageBytes() {
        return Integer.MAX_VALUE;
    }

    /**
     * Reads a message with its head.
     *
     * @throws MpregException as {@link #read}
     */
    StoredMessage readWhole(long ref);

    /**
     * Reads the content of a message.
     *
     * @throws MpregException {@link io.mpreg.api.ErrorCode#STORAGE} if it cannot be read
     */
    MessageContent read(long ref);

    /**
     * Reads several messages if that is cheaper than reading them singly. It may skip any of them;
     * {@link #read} reports errors.
     *
     * @param count the number of valid references
     * @param into receives each content at the index of its reference
     */
    default void readTogether(long[] refs, int count, @Nullable MessageContent[] into) {}

    /**
     * Keeps the present messages readable through the result, also after they are finished. It does
     * not block. With the default, the read of a finished message fails.
     */
    default KeptMessages keep() {
        return refs -> Arrays.stream(refs).mapToObj(this::read).toList();
    }

    /**
     * Records that a group is done with a message. {@link #ALL} removes the message with its dead
     * letters.
     */
    void finish(long ref, int group, Durability level, Progress progress);

    /**
     * Removes a message and stores its deduplication keys. A restart finds the message, the keys or
     * both.
     *
     * <p>A store that does not survive a restart may ignore the keys.
     */
    default void finish(long ref, List<StoredMark> marks, Durability level, Progress progress) {
        finish(ref, ALL, level, progress);
    }

    /**
     * Stores the deduplication keys of a queue that has come from another node, without waiting.
     */
    default void putMarks(List<StoredMark> marks) {}

    /**
     * Records the progress of an unfinished message: a failed delivery, a dead letter, or a
     * consumer's acknowledgement of or departure from a BROADCAST or QUORUM.
     *
     * @param change adds the progress; a store may apply it to {@link StoredCopies#FRESH} and keep
     *     only the difference
     * @param level {@link Durability#MEMORY} is reached when the change precedes all later writes
     */
    void change(long ref, UnaryOperator<StoredCopies> change, Durability level, Progress progress);

    /**
     * Changes the content of an unfinished message in one write. All later reads have the edit.
     *
     * @throws MpregException if the store refuses the edit; {@code progress} is not called then
     */
    default void edit(long ref, MessageEdit edit, Durability level, Progress progress) {
        throw MpregException.of(ErrorCode.BAD_REQUEST, "this store cannot edit a message");
    }

    /**
     * Appends notes without waiting, and returns their references. They are durable once a later
     * write is. Until then a restart may find only the first ones.
     */
    default long[] putNotesAhead(List<byte[]> notes) {
        return new long[notes.size()];
    }

    /**
     * Stores messages and notes so that a restart finds all of them or none, and returns when they
     * have the durability. A store that does not survive a restart may ignore the notes.
     *
     * @param batch a random number other than 0
     * @return the references of the messages, then those of the notes
     * @throws MpregException with the detail {@link #MAY_BE_STORED}, unless nothing is stored
     */
    default long[] putAll(
            long batch, List<StoredMessage> messages, List<byte[]> notes, Durability level) {
        long[] refs = new long[messages.size() + notes.size()];
        for (int i = 0; i < messages.size(); i++) {
            StoredMessage message = messages.get(i);
            refs[i] = await(progress -> putAndDrive(message, level, progress));
        }
        return refs;
    }

    /**
     * Stores messages and notes like {@link #putAll(long, List, List, Durability)}, and appends to
     * streams in the same atomic write. The appends to one stream get their offsets in the order of
     * the list. They become readable shortly before this returns, so later appends may be confirmed
     * before the caller goes on. After a refusal no offset is taken.
     *
     * @param messages ordinary messages, which may be dead letters of a stream
     * @param appends appends to streams of this store
     * @return the references of the messages, then those of the notes, then the offsets
     */
    default long[] putAll(
            long batch,
            List<StoredMessage> messages,
            List<byte[]> notes,
            List<StreamStore.Append> appends,
            Durability level) {
        long[] refs = putAll(batch, messages, notes, level);
        long[] all = Arrays.copyOf(refs, refs.length + appends.size());
        for (int i = 0; i < appends.size(); i++) {
            StreamStore.Append one = appends.get(i);
            all[refs.length + i] =
                    await(
                            done ->
                                    one.stream()
                                            .append(one.message(), one.marks(), level, done, true));
        }
        return all;
    }

    /** Returns the configured limit of all its records together. */
    default long maxBytes() {
        return Long.MAX_VALUE;
    }

    private static long await(Consumer<Progress> write) {
        CompletableFuture<Long> stored = new CompletableFuture<>();
        write.accept(
                new Progress() {
                    @Override
                    public void reached(long ref, Durability reached) {
                        stored.complete(ref);
                    }

                    @Override
                    public void failed(MpregException reason) {
                        stored.completeExceptionally(reason);
                    }
                });
        return Futures.join(stored);
    }

    /**
     * Puts a note on stable storage, behind all earlier writes.
     *
     * @throws MpregException as {@link #put}
     */
    default void putNote(byte[] note, Progress progress) {
        progress.reached(0, Durability.MEMORY);
    }

    /**
     * Puts a short note on stable storage, even if the store is full, and returns its reference.
     */
    default long putUrgentNote(byte[] note) {
        return 0;
    }

    /** Removes notes in the given order, and returns when that has the durability. */
    default void removeNotes(List<Long> refs, Durability level) {}

    /**
     * Returns when a majority of the replicas has all earlier writes; at once if there are none.
     */
    default void awaitReplicas() {}

    /**
     * Reports when it is certain that no other node had taken over the store's queues at the time
     * of this call.
     */
    default void confirmLead(Progress progress) {
        progress.reached(0, Durability.DISK);
    }

    /** Returns false while another node may have taken over the store's queues. */
    default boolean mayDeliver() {
        return true;
    }

    /**
     * Returns the nodes that store the queues, this one first; empty if they are not replicated.
     */
    default List<String> replicas() {
        return List.of();
    }

    /** Performs pending writes on the caller's thread if that is faster than waiting. */
    void drive();

    /** Completes pending writes and releases all resources. */
    @Override
    void close();

    /**
     * Receives the result of a write. Exactly one method is called once, possibly before the write
     * call returns.
     *
     * <p><b>Threads.</b> Called on a thread of the store, in order for writes of the same kind. It
     * must be short and must not block.
     */
    interface Progress {

        /** Ignores the result. */
        Progress IGNORED =
                new Progress() {
                    @Override
                    public void reached(long ref, Durability level) {}

                    @Override
                    public void failed(MpregException reason) {}
                };

        /** Reports that the write has reached at least the requested durability. */
        void reached(long ref, Durability level);

        /** Reports that a {@linkplain SendOrigin#repeat repeated} message was stored before. */
        default void storedBefore() {}

        /** Reports that a repeated message was appended to its stream before, at an offset. */
        default void storedBefore(long offset) {
            storedBefore();
        }

        /** Reports a failure; the write may or may not survive. */
        void failed(MpregException reason);
    }

    /** Receives the stored data at the start. */
    interface Recovery {

        /** Receives a queue, before its messages. */
        void queue(StoredQueue queue);

        /**
         * Receives a cursor of a stream, after all queues and before the marks and the messages.
         * The stream has all its retained messages by then.
         *
         * @param queue the queue number
         * @param bit as given to {@link StreamStore#putCursor}
         */
        default void cursor(int queue, int bit, byte[] state) {}

        /** Receives a note, in the order of writing. */
        default void note(StoredNote note) {}

        /** Receives a deduplication mark, before the messages. */
        void mark(StoredMark mark);

        /**
         * Receives a message, in the order of sending.
         *
         * @param size the approximate size in bytes
         */
        void message(long ref, StoredHead head, int size, StoredCopies states);
    }

    /** The messages that a store had at one time. It is closed once, which frees their space. */
    interface KeptMessages extends AutoCloseable {
        /**
         * Reads contents, in the order of their references.
         *
         * @throws MpregException if one is gone, as when a full disk has needed its space
         */
        List<MessageContent> read(long[] refs);

        @Override
        default void close() {}
    }
}
