package io.mpreg.engine.queue.replica;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.engine.consensus.ConsensusGroups;
import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.Leadership;
import io.mpreg.engine.consensus.spi.MachineFiles;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.journal.recovery.Recovery;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.MessageEdit;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.store.EditedContents;
import io.mpreg.engine.queue.store.RecordFormats;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The store of a group's queues during one leadership.
 *
 * <p><b>Threads.</b> Thread-safe. Results are reported on the replica's thread.
 */
final class ReplicatedStore implements QueueStore {
    private final ConsensusGroups groups;
    private final ReplicaIdentity identity;
    private final Leadership leadership;
    private final PendingEntries entries;
    private final ReplicaStreamLogs logs;
    private final long offset;
    private final EditedContents edits = new EditedContents();
    private final Map<Integer, ReplicatedStream> streams = new ConcurrentHashMap<>();
    private ReplicatedState.@Nullable Contents contents;

    ReplicatedStore(
            QueueContext shared,
            ConsensusGroups groups,
            ReplicaIdentity identity,
            Leadership leadership,
            ReplicatedState.Contents contents,
            ReplicaStreamLogs logs) {
        this.groups = groups;
        this.identity = identity;
        this.leadership = leadership;
        this.contents = contents;
        this.logs = logs;
        this.entries = new PendingEntries(shared, identity.self().node(), leadership);
        this.offset = entries.clockOffset;
    }

    Map<String, Long> lag() {
        return leadership.lag();
    }

    PendingEntries entries() {
        return entries;
    }

    /** Returns the failure of operations after the leadership. */
    MpregException deposed() {
        return entries.deposed;
    }

    @Override
    public void recover(Recovery recovery) {
        ReplicatedState.Contents all = Objects.requireNonNull(contents);
        contents = null;
        all.copies().forEach(edits::found);
        all.queues().forEach(queue -> recovery.queue(numbered(queue, queue.number())));
        all.cursors().forEach(one -> recovery.cursor(one.queue(), one.bit(), one.state()));
        all.marks().stream()
                .sorted(Comparator.comparingLong(StoredMark::until))
                .forEach(mark -> recovery.mark(PendingEntries.shifted(mark, -offset)));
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

    @Override
    public void save(StoredQueue queue) {
        groups.await(define(queue));
    }

    /** Stores a definition without waiting. */
    CompletableFuture<?> define(StoredQueue queue) {
        byte[] bytes = RecordFormats.bytes(queue);
        PendingEntries.checkSize("the definition of the queue", bytes.length, entries.commandBytes);
        WriteResult outcome = new WriteResult();
        entries.write(true, outcome, batch -> batch.define(bytes));
        return outcome;
    }

    @Override
    public void drop(int queue, long[] refs) {
        WriteResult outcome = new WriteResult();
        entries.write(false, outcome, batch -> batch.drop(queue));
        groups.await(outcome);
        Arrays.stream(refs).forEach(edits::forget);
        Optional.ofNullable(streams.remove(queue)).ifPresent(ReplicatedStream::dropped);
    }

    @Override
    public StreamStore stream(StoredQueue queue) {
        return streams.computeIfAbsent(
                queue.number(),
                number -> new ReplicatedStream(logs.open(number), number, entries, others(number)));
    }

    private DamageBypass.Replicas others(int queue) {
        return new DamageBypass.Replicas() {
            @Override
            public List<String> nodes() {
                return leadership.nodes().stream().skip(1).toList();
            }

            @Override
            public MachineFiles.Block fetch(String node, long from) {
                return groups.fetch(node, identity.group(), queue, from);
            }
        };
    }

    @Override
    public void put(StoredMessage message, Durability level, Progress progress) {
        entries.put(message, progress);
    }

    @Override
    public int maxMessageBytes() {
        return leadership.maxBytes();
    }

    @Override
    public MessageContent read(long ref) {
        return content(ref, attachment(ref));
    }

    private MessageContent content(long ref, Attachment found) {
        return edits.apply(ref, RecordFormats.content(found.header(), found.body()));
    }

    @Override
    public StoredMessage readWhole(long ref) {
        Attachment found = attachment(ref);
        return new StoredMessage(
                RecordFormats.head(found.header(), offset).head(), content(ref, found));
    }

    @Override
    public KeptMessages keep() {
        Runnable end = leadership.retain();
        EditedContents edited = edits.snapshot();
        return new KeptMessages() {
            @Override
            public List<MessageContent> read(long[] refs) {
                @Nullable Attachment[] found = leadership.read(refs);
                List<MessageContent> all = new ArrayList<>(refs.length);
                for (int i = 0; i < refs.length; i++) {
                    Attachment one = found[i];
                    if (one == null) {
                        throw gone(refs[i]);
                    }
                    all.add(edited.apply(refs[i], RecordFormats.content(one.header(), one.body())));
                }
                return all;
            }

            @Override
            public void close() {
                end.run();
            }
        };
    }

    private Attachment attachment(long ref) {
        Attachment found = leadership.read(new long[] {ref})[0];
        if (found == null) {
            throw gone(ref);
        }
        return found;
    }

    private MpregException gone(long ref) {
        return entries.isSealed()
                ? entries.deposed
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
            into[i] = one == null ? null : content(refs[i], one);
        }
    }

    @Override
    public void finish(long ref, int group, Durability level, Progress progress) {
        if (group == ALL) {
            edits.forget(ref);
        }
        entries.write(false, progress, batch -> batch.finish(ref, group));
    }

    @Override
    public void finish(long ref, List<StoredMark> marks, Durability level, Progress progress) {
        edits.forget(ref);
        entries.write(
                false,
                progress,
                batch -> {
                    marks.forEach(mark -> batch.mark(PendingEntries.shifted(mark, offset)));
                    batch.finish(ref, ALL);
                });
    }

    @Override
    public void putMarks(List<StoredMark> marks) {
        for (StoredMark mark : marks) {
            entries.write(
                    false,
                    Progress.IGNORED,
                    batch -> batch.mark(PendingEntries.shifted(mark, offset)));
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
                                    cause.diedAt(),
                                    cause.exception().map(this::shortened)));
        }
        byte[] bytes = RecordFormats.bytes(added);
        entries.write(false, progress, batch -> batch.progress(ref, bytes));
    }

    @Override
    public void edit(long ref, MessageEdit edit, Durability level, Progress progress) {
        // The edit must fit into one log entry. Its limit is in characters, each of which may take
        // three bytes.
        change(
                ref,
                states -> states.edited(edit),
                level,
                edits.begin(ref, edit, entries.commandBytes / 3, progress));
    }

    private ExceptionText shortened(ExceptionText exception) {
        return new ExceptionText(exception.type(), shortened(exception.stack()));
    }

    /* Cuts a text so that three of them fit into one log entry, at three bytes for each character. */
    private String shortened(String text) {
        return text.substring(0, Math.min(text.length(), entries.commandBytes / 12));
    }

    @Override
    public void awaitReplicas() {
        WriteResult outcome = new WriteResult();
        confirmLead(outcome);
        groups.await(outcome);
    }

    @Override
    public void confirmLead(Progress progress) {
        entries.write(false, progress, batch -> {});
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
        // Nothing to do: a caller cannot help with the write, because only the replica's thread
        // writes the log.
    }

    /** Fails the unconfirmed writes, in their order. */
    @Override
    public void close() {
        entries.close();
    }
}
