package io.mpreg.engine.queue.replica;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.consensus.ConsensusGroups;
import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.Leadership;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.store.RecordFormats;
import io.mpreg.engine.time.Deadlines;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The store of a group's queues during one leadership. Writes gather into log entries, and are
 * confirmed when a majority has them on disk.
 *
 * <p>Once a write has failed, all later ones fail too. So the stored messages of a sender are a
 * prefix of its sends, and repeating the rest keeps their order.
 *
 * <p><b>Threads.</b> Thread-safe. Results are reported on the replica's thread.
 */
final class ReplicatedStore implements QueueStore {
    private static final long MAX_PENDING_BYTES = 64 << 20;
    private static final long RETRY_AFTER_MS = 100;

    private final QueueContext shared;
    private final ConsensusGroups groups;
    private final ReplicaIdentity identity;
    private final Leadership leadership;
    private final MpregException deposed;
    private final long offset;

    /** The limit of a batch's commands before its last write, and of that write. */
    private final int commandBytes;

    private ReplicatedState.@Nullable Contents contents;

    // Guarded by this.
    private final ArrayDeque<CommandBatch> waiting = new ArrayDeque<>();
    private final ArrayDeque<CommandBatch> proposed = new ArrayDeque<>();
    private long pendingBytes;
    private boolean sealed;

    ReplicatedStore(
            QueueContext shared,
            ConsensusGroups groups,
            ReplicaIdentity identity,
            Leadership leadership,
            ReplicatedState.Contents contents) {
        this.shared = shared;
        this.groups = groups;
        this.identity = identity;
        this.leadership = leadership;
        this.contents = contents;
        this.offset = leadership.clockOffset();
        this.commandBytes = leadership.maxBytes() / 2 - 1024;
        this.deposed =
                MpregException.of(
                        ErrorCode.UNAVAILABLE,
                        "node '"
                                + identity.self().node()
                                + "' no longer leads the queue, so the operation may or may not have taken effect; try again when a majority of the queue's replicas has elected a leader",
                        Map.of("node", identity.self().node(), "uncertain", true));
    }

    /** Returns the failure of operations after the leadership. */
    MpregException deposed() {
        return deposed;
    }

    @Override
    public void recover(Recovery recovery) {
        ReplicatedState.Contents all = Objects.requireNonNull(contents);
        contents = null;
        all.queues().forEach(queue -> recovery.queue(numbered(queue, queue.number())));
        all.marks().stream()
                .sorted(Comparator.comparingLong(StoredMark::until))
                .forEach(mark -> recovery.mark(shifted(mark, -offset)));
        for (long ref : all.refs()) {
            byte[] summary = leadership.summary(ref);
            if (summary == null) {
                throw gone(ref);
            }
            RecordFormats.SizedHead message = RecordFormats.head(summary, offset);
            recovery.message(
                    ref,
                    message.head(),
                    message.size(),
                    all.copies().getOrDefault(ref, StoredCopies.FRESH));
        }
    }

    StoredQueue numbered(StoredQueue queue, int number) {
        return queue.numbered(number).withReplicas(identity.size());
    }

    private static StoredMark shifted(StoredMark mark, long millis) {
        return millis == 0 || mark.until() == Deadlines.NEVER
                ? mark
                : new StoredMark(mark.queue(), mark.key(), mark.id(), mark.until() + millis);
    }

    @Override
    public void save(StoredQueue queue) {
        groups.await(define(queue));
    }

    /** Stores a definition without waiting. */
    CompletableFuture<?> define(StoredQueue queue) {
        byte[] bytes = RecordFormats.bytes(queue);
        checkSize("the definition of the queue", bytes.length, commandBytes);
        WriteResult outcome = new WriteResult();
        write(true, outcome, batch -> batch.define(bytes));
        return outcome;
    }

    @Override
    public void drop(int queue, long[] refs) {
        WriteResult outcome = new WriteResult();
        write(false, outcome, batch -> batch.drop(queue));
        groups.await(outcome);
    }

    @Override
    public void put(StoredMessage message, Durability level, Progress progress) {
        Attachment attachment = attachment(message);
        synchronized (this) {
            admit(attachment.size(), message.origin().repeat());
            batch(false).put(message, origin(message), attachment, progress);
        }
    }

    private String origin(StoredMessage message) {
        return message.origin().node().isEmpty() ? identity.self().node() : message.origin().node();
    }

    private Attachment attachment(StoredMessage message) {
        byte[] header = RecordFormats.header(message, offset);
        Attachment attachment =
                new Attachment(
                        header,
                        RecordFormats.headLength(header),
                        message.content().payload().bytes());
        checkSize("the message", attachment.size(), leadership.maxBytes());
        return attachment;
    }

    private static void checkSize(String what, long bytes, long limit) {
        if (bytes > limit) {
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    what
                            + " has "
                            + bytes
                            + " bytes, but a replicated queue takes "
                            + limit
                            + " with this mpreg.journal.segment-size");
        }
    }

    /* A repeat passes the limits: a refusal would say that its message is not stored. */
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

    private void write(boolean first, Progress progress, Consumer<CommandBatch> command) {
        synchronized (this) {
            if (!sealed) {
                CommandBatch batch = batch(first);
                command.accept(batch);
                batch.notifies(progress);
                return;
            }
        }
        progress.failed(deposed);
    }

    private CommandBatch batch(boolean fresh) {
        CommandBatch last = waiting.peekLast();
        if (last == null || fresh || last.isFull(commandBytes)) {
            // A commit looks for the next entry by itself.
            if (last != null || proposed.isEmpty()) {
                leadership.wake();
            }
            last = new CommandBatch(shared.millis() + offset);
            waiting.add(last);
        }
        return last;
    }

    synchronized @Nullable EntryContent nextEntry(boolean onlyFull) {
        if (waiting.size() <= (onlyFull ? 1 : 0)) {
            return null;
        }
        proposed.add(waiting.remove());
        return proposed.getLast().toEntry();
    }

    /** Confirms the oldest proposed entry. */
    void committed(long index, BitSet repeats) {
        CommandBatch batch;
        synchronized (this) {
            batch = proposed.remove();
            pendingBytes -= batch.messageBytes();
        }
        shared.account.release(batch.messageBytes());
        shared.batches.during(() -> batch.committed(index, repeats));
    }

    @Override
    public MessageContent read(long ref) {
        Attachment found = leadership.read(new long[] {ref})[0];
        if (found == null) {
            throw gone(ref);
        }
        return RecordFormats.content(found.header(), found.body());
    }

    private synchronized MpregException gone(long ref) {
        return sealed
                ? deposed
                : MpregException.of(
                        ErrorCode.STORAGE,
                        "message "
                                + ref
                                + " is not in replica group "
                                + identity.group()
                                + " any more");
    }

    @Override
    public void readTogether(long[] refs, int count, @Nullable MessageContent[] into) {
        @Nullable Attachment[] found = leadership.read(Arrays.copyOf(refs, count));
        for (int i = 0; i < count; i++) {
            Attachment one = found[i];
            into[i] = one == null ? null : RecordFormats.content(one.header(), one.body());
        }
    }

    @Override
    public void finish(long ref, int group, Durability level, Progress progress) {
        write(false, progress, batch -> batch.finish(ref, group));
    }

    @Override
    public void finish(long ref, List<StoredMark> marks, Durability level, Progress progress) {
        write(
                false,
                progress,
                batch -> {
                    marks.forEach(mark -> batch.mark(shifted(mark, offset)));
                    batch.finish(ref, ALL);
                });
    }

    @Override
    public synchronized void putMarks(List<StoredMark> marks) {
        if (!sealed) {
            marks.forEach(mark -> batch(false).mark(shifted(mark, offset)));
        }
    }

    @Override
    public void change(
            long ref, UnaryOperator<StoredCopies> change, Durability level, Progress progress) {
        StoredCopies added = change.apply(StoredCopies.FRESH);
        for (Map.Entry<Integer, DeadLetterCause> dead : added.dead().entrySet()) {
            DeadLetterCause cause = dead.getValue();
            added =
                    added.dead(
                            dead.getKey(),
                            new DeadLetterCause(
                                    shortened(cause.reason()),
                                    cause.attempts(),
                                    shortened(cause.lastError()),
                                    cause.diedAt()));
        }
        byte[] bytes = RecordFormats.bytes(added);
        write(false, progress, batch -> batch.progress(ref, bytes));
    }

    /* Two texts of three bytes a character must fit into an entry. */
    private String shortened(String text) {
        return text.substring(0, Math.min(text.length(), commandBytes / 8));
    }

    @Override
    public void awaitReplicas() {
        WriteResult outcome = new WriteResult();
        write(false, outcome, batch -> {});
        groups.await(outcome);
    }

    @Override
    public boolean mayDeliver() {
        return leadership.hasLease();
    }

    @Override
    public List<String> replicas() {
        return leadership.nodes();
    }

    @Override
    public void drive() {
        // Only the replica's thread writes.
    }

    /** Refuses further writes, and returns whether all earlier ones are confirmed. */
    synchronized boolean seal() {
        sealed = true;
        return waiting.isEmpty() && proposed.isEmpty();
    }

    /** Fails the unconfirmed writes, in their order. */
    @Override
    public void close() {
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
