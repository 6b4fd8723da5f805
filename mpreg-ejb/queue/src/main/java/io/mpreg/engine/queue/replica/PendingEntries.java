package io.mpreg.engine.queue.replica;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.Leadership;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.store.RecordFormats;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.WriteBurst;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The unconfirmed writes of one leadership. They gather into log entries, and are confirmed when a
 * majority has them on disk.
 *
 * <p>Once a write has failed, all later ones fail too. So the stored messages of a sender are a
 * prefix of its sends, and repeating the rest keeps their order.
 *
 * <p><b>Threads.</b> Thread-safe. Results are reported on the replica's thread.
 */
final class PendingEntries {
    private static final long MAX_PENDING_BYTES = 64 << 20;
    private static final long RETRY_AFTER_MS = 100;

    /** The room in an entry for its time and the numbers of one command. */
    private static final int FRAMING_BYTES = 1024;

    /** The failure of operations after the leadership. */
    final MpregException deposed;

    /** The milliseconds by which the group's clock is ahead of this node's. */
    final long clockOffset;

    /** The limit of a batch's commands before its last write, and of that write. */
    final int commandBytes;

    private final QueueContext shared;
    private final String node;
    private final Leadership leadership;

    /** Wakes the thread that proposes the entries. */
    private final Runnable leader;

    // Guarded by this.
    private final ArrayDeque<CommandBatch> waiting = new ArrayDeque<>();
    private final ArrayDeque<CommandBatch> proposed = new ArrayDeque<>();
    private long pendingBytes;
    private boolean sealed;

    PendingEntries(QueueContext shared, String node, Leadership leadership) {
        this.shared = shared;
        this.node = node;
        this.leadership = leadership;
        this.leader = leadership::wake;
        this.clockOffset = leadership.clockOffset();
        this.commandBytes = leadership.maxBytes() / 2 - FRAMING_BYTES;
        this.deposed =
                MpregException.of(
                        ErrorCode.UNAVAILABLE,
                        "node '"
                                + node
                                + "' no longer leads the queue, so the operation may or may not have taken effect; try again when a majority of the queue's replicas has elected a leader",
                        Map.of("node", node, "uncertain", true));
    }

    /** Stores a message until it is finished, or throws a refusal. */
    void put(StoredMessage message, Progress progress) {
        byte[] header = RecordFormats.header(message, clockOffset);
        Attachment attachment = attachment(message, header, RecordFormats.headLength(header));
        synchronized (this) {
            admit(attachment.size(), message.origin().repeat());
            CommandBatch batch = batchFor(message);
            batch.put(message, origin(message), attachment, progress);
            if (message.mark().isPresent()) {
                batch.mark(shifted(message.mark().get(), clockOffset));
            }
        }
    }

    /** Appends a message to a stream, or throws a refusal. */
    void append(StoredMessage message, List<StoredMark> marks, Progress progress) {
        // The 0 is the number of header bytes that replicas keep on the heap. A new leader needs
        // those bytes to rebuild an ordinary queue, but reads a stream from its log.
        Attachment attachment = attachment(message, RecordFormats.header(message, clockOffset), 0);
        List<StoredMark> stored =
                marks.isEmpty()
                        ? marks
                        : marks.stream().map(mark -> shifted(mark, clockOffset)).toList();
        synchronized (this) {
            admit(attachment.size(), message.origin().repeat());
            batchFor(message).append(message, origin(message), attachment, stored, progress);
        }
    }

    /** Returns a mark for a clock that is some milliseconds ahead. */
    static StoredMark shifted(StoredMark mark, long millis) {
        return millis == 0 || mark.until() == Deadlines.NEVER
                ? mark
                : new StoredMark(mark.queue(), mark.key(), mark.id(), mark.until() + millis);
    }

    private String origin(StoredMessage message) {
        return message.origin().node().isEmpty() ? node : message.origin().node();
    }

    private Attachment attachment(StoredMessage message, byte[] header, int summaryLength) {
        Attachment attachment =
                new Attachment(header, summaryLength, message.content().payload().bytes());
        checkSize("the message", attachment.size(), leadership.maxBytes());
        return attachment;
    }

    static void checkSize(String what, long bytes, long limit) {
        if (bytes > limit) {
            throw tooLarge(what, bytes, limit);
        }
    }

    private static MpregException tooLarge(String what, long bytes, long limit) {
        return MpregException.of(
                ErrorCode.PAYLOAD_TOO_LARGE,
                what
                        + " has "
                        + bytes
                        + " bytes, but a replicated queue takes "
                        + limit
                        + " with this mpreg.journal.segment-size");
    }

    /*
     * A repeated send is exempt from the limits. Its first attempt may be stored, and a refusal
     * would tell the sender that it is not.
     */
    private void admit(long bytes, boolean repeat) {
        if (sealed) {
            throw deposed;
        }
        Optional<String> full = leadership.fullNode();
        if (repeat) {
            shared.account.add(bytes);
        } else if (full.isPresent()) {
            throw MpregException.of(
                    ErrorCode.STORAGE_FULL,
                    "the disk of the queue's replica on node '"
                            + full.get()
                            + "' is full; consume messages, free space there, or move the replica");
        } else if (pendingBytes > MAX_PENDING_BYTES) {
            throw MpregLimitException.refusal(
                    "too many bytes wait for the replicas of the queue",
                    MAX_PENDING_BYTES,
                    RETRY_AFTER_MS);
        } else if (!shared.account.reserve(bytes)) {
            throw shared.memory.refusal("the message");
        }
        pendingBytes += bytes;
    }

    /** Replaces or removes the cursor of a stream's group. */
    void cursor(int queue, int bit, byte @Nullable [] state, Progress progress) {
        int bytes = state == null ? 0 : state.length;
        int limit = leadership.maxBytes() - FRAMING_BYTES;
        if (bytes > limit) {
            progress.failed(tooLarge("the cursor of a group", bytes, limit));
        } else {
            write(bytes > commandBytes, progress, batch -> batch.cursor(queue, bit, state));
        }
    }

    /** Adds commands that a full disk does not refuse; with {@code first}, in a new entry. */
    void write(boolean first, Progress progress, Consumer<CommandBatch> command) {
        synchronized (this) {
            if (!sealed) {
                CommandBatch batch = batch(first, leader);
                command.accept(batch);
                batch.notifies(progress);
                return;
            }
        }
        progress.failed(deposed);
    }

    private CommandBatch batchFor(StoredMessage message) {
        CommandBatch batch = batch(false, () -> WriteBurst.wake(leader));
        if (batch.messageBytes() == 0 && !proposed.isEmpty()) {
            // Its first send may end the gathering.
            WriteBurst.wake(leader);
        }
        if (message.origin().repeat() && leadership.hasWitness()) {
            batch.keepRepeats();
        }
        return batch;
    }

    private CommandBatch batch(boolean fresh, Runnable wake) {
        CommandBatch last = waiting.peekLast();
        if (last == null || fresh || last.isFull(commandBytes)) {
            wake.run();
            last = new CommandBatch(shared.millis() + clockOffset);
            waiting.add(last);
        }
        return last;
    }

    synchronized boolean hasSendsWaiting() {
        return !waiting.isEmpty() && waiting.element().messageBytes() > 0;
    }

    synchronized @Nullable EntryContent nextEntry(boolean onlyFull) {
        if (waiting.size() <= (onlyFull ? 1 : 0)) {
            return null;
        }
        proposed.add(waiting.remove());
        return proposed.getLast().toEntry();
    }

    /** Confirms the oldest proposed entry. */
    void committed(long index, AppliedSends sends) {
        CommandBatch batch;
        synchronized (this) {
            batch = proposed.remove();
            pendingBytes -= batch.messageBytes();
        }
        shared.account.release(batch.messageBytes());
        shared.batches.during(() -> batch.committed(index, sends));
    }

    synchronized boolean isSealed() {
        return sealed;
    }

    /** Refuses further writes, and returns whether all earlier ones are confirmed. */
    synchronized boolean seal() {
        sealed = true;
        return waiting.isEmpty() && proposed.isEmpty();
    }

    /** Fails the unconfirmed writes, in their order. */
    void close() {
        List<CommandBatch> open = new ArrayList<>();
        synchronized (this) {
            sealed = true;
            open.addAll(proposed);
            open.addAll(waiting);
            proposed.clear();
            waiting.clear();
            shared.account.release(pendingBytes);
            pendingBytes = 0;
        }
        open.forEach(batch -> batch.failed(deposed));
    }
}
