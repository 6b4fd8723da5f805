package io.mpreg.engine.queue.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores the retained messages of one stream and the cursors of its groups. {@link
 * QueueStore#stream} returns it.
 *
 * <p>Messages have consecutive offsets from 0. The retained ones are those from {@link #first} up
 * to {@link #next}; both only grow. An offset is no reference: the methods of {@link QueueStore}
 * that take a reference do not know it.
 *
 * <p><b>Order.</b> Write only after the queue's definition as a stream is saved; a restart discards
 * what was written for a queue that is no stream. A restart that finds a cursor also finds every
 * write to the same {@link QueueStore} that was confirmed before the cursor was put, and has a
 * {@link #next} that is at least the one of that moment.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #first}, {@link #next}, {@link #bytes} and {@link
 * #damaged} never wait for a disk, so they may be called under a queue's lock; no other method may.
 * {@link #putCursor} and {@link #trim} never block. Each {@link Progress} is told as that interface
 * says.
 *
 * <p><b>Failure.</b> A full disk refuses appends only: cursors, trims, reads and {@link
 * QueueStore#drop} still work. After the drop, appends and reads throw, cursors and trims are
 * confirmed without effect, and an append that was under way is confirmed or failed.
 */
public interface StreamStore {

    /** The number of a cursor that belongs to no group, for the state of the stream itself. */
    int OWN_CURSOR = Long.SIZE;

    /**
     * The lowest number of a part of a large cursor. A part is stored like a cursor, under its
     * group's bit plus a multiple of this number.
     */
    int FIRST_PART = 2 * Long.SIZE;

    /** The order of the numbers in which a recovery must get the records: the parts come first. */
    Comparator<Integer> RECOVERY_ORDER =
            Comparator.<Integer, Boolean>comparing(number -> number < FIRST_PART)
                    .thenComparing(Comparator.naturalOrder());

    /** The maximum size of a cursor's state. */
    int MAX_CURSOR_BYTES = 16 << 10;

    /**
     * Appends a message. {@link Progress#reached} gets its offset in place of a reference, after
     * {@link #next} has passed it, and in the order of the offsets; a repeat gets {@link
     * Progress#storedBefore(long)}. A refused message takes no offset. The call may wait for room.
     *
     * @param message its groups and addressees are of no account; it replaces no dead letter
     * @param marks its deduplication keys; after a restart that finds the message, {@link
     *     QueueStore.Recovery#mark} gets those whose window is still open
     * @param level {@link Durability#OS} or {@link Durability#DISK}
     * @param drive true for a blocking caller, whose thread may do the write
     * @throws MpregException if the store refuses the write, with {@link
     *     io.mpreg.api.ErrorCode#STORAGE_FULL} for lack of space; {@code progress} is not called
     *     then
     */
    void append(
            StoredMessage message,
            List<StoredMark> marks,
            Durability level,
            Progress progress,
            boolean drive);

    /** Returns the offset of the oldest retained message; {@link #next} if there is none. */
    long first();

    /**
     * Returns the offset behind the last readable message. A message is readable only when it has
     * its durability.
     */
    long next();

    /** Returns the size of the stream's files. */
    long bytes();

    /** Returns the names of the files in which damage was found. */
    List<String> damaged();

    /**
     * Reads messages in the order of their offsets, on the calling thread. Offsets below {@link
     * #first} and damaged messages are skipped: each offset from {@code from} up to the result that
     * the sink did not get is lost for good.
     *
     * @param maxBytes the size after which no further message is read; one message may exceed it
     * @return the offset at which to go on; above {@code from} if that is below {@link #next}
     * @throws MpregException {@link io.mpreg.api.ErrorCode#STORAGE} if a file cannot be read now
     */
    default long read(long from, int maxRecords, int maxBytes, Sink sink) {
        return scan(
                from,
                maxRecords,
                maxBytes,
                (offset, head, envelope, payload) ->
                        sink.message(offset, head, envelope.withPayload(payload)));
    }

    /** Works like {@link #read}, but leaves the payloads in the buffer of the read. */
    long scan(long from, int maxRecords, int maxBytes, RecordSink sink);

    /**
     * Returns the offset of the first retained message that was sent at or after a time; {@link
     * #next} if there is none. May read the disk.
     *
     * @param time milliseconds since 1970
     */
    long offsetAt(long time);

    /**
     * Returns the offset up to which the retention of the settings allows a {@link #trim}; {@link
     * #first} if nothing is due. Changes nothing.
     *
     * @param now milliseconds since 1970
     */
    long firstToKeep(long now, QueueSettings settings);

    /**
     * Removes the messages below an offset. When {@code progress} is told, {@link #first} is at
     * least that offset, also after a restart; it may move before.
     *
     * @param first at most {@link #next}; a value up to {@link #first} changes nothing
     */
    void trim(long first, Progress progress);

    /**
     * Removes all messages, and gives the next one a later offset, as the copy of another store's
     * stream needs. No append may be under way.
     *
     * @param next at least {@link #next}
     */
    default void restartAt(long next, Progress progress) {
        throw MpregException.of(ErrorCode.UNAVAILABLE, "this store cannot take a stream over");
    }

    /**
     * Replaces a cursor. A state that still waits for its write is replaced by a later one; each
     * {@code progress} of a cursor is told, in order, when its state or a later one is stored.
     * Different cursors have no order among each other. A failure is reported, never thrown.
     *
     * @param bit the {@linkplain StoredQueue.StoredGroup#bit bit} of the group, {@link
     *     #OWN_CURSOR}, or the number of a part
     * @param state at most {@link #MAX_CURSOR_BYTES}, which the caller does not change afterwards;
     *     null removes the cursor
     */
    void putCursor(int bit, byte @Nullable [] state, Durability level, Progress progress);

    /** Receives the messages of a read. It is called without a lock of the store. */
    @FunctionalInterface
    interface Sink {

        /**
         * Receives one message.
         *
         * @param head has the stream's queue number; its groups are of no account
         */
        void message(long offset, StoredHead head, MessageContent content);
    }

    /** Receives the messages of a scan. It is called without a lock of the store. */
    @FunctionalInterface
    interface RecordSink {

        /**
         * Receives one message.
         *
         * @param envelope its content with an empty payload; neighbours may share it
         * @param payload valid only during the call
         */
        void record(long offset, StoredHead head, MessageContent envelope, ByteBuffer payload);
    }

    /** An {@link #append} that is part of an atomic write. */
    record Append(StreamStore stream, StoredMessage message, List<StoredMark> marks) {}
}
