package io.mpreg.engine.queue.store;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.recovery.Recovery;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.journal.spi.MovedRecords;
import io.mpreg.engine.journal.spi.Relocation;
import io.mpreg.engine.journal.spi.ReplayListener;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.journal.stream.StreamLogs;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.MessageEdit;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stores queues in their own journal. Its records are queue definitions, messages, the states of an
 * unfinished message's copies, deduplication marks, the intents and notes of {@link BatchWriter},
 * and the latest messages and the cursors of {@link JournalStreams}.
 *
 * <p>Releasing a message's record finishes it. Messages of a {@link Durability#MEMORY} queue are
 * written too, to free the heap, but the send does not wait and a restart discards them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class JournalStore implements QueueStore {

    static final int QUEUE = 1;
    static final int MESSAGE = 2;
    static final int STATE = 3;
    static final int MARKS = 4;
    static final int INTENT = 5;
    static final int NOTE = 6;
    static final int URGENT_NOTE = 7;
    static final int APPENDED = 8;
    static final int CURSOR = 9;
    private static final byte[] NOTHING = new byte[0];

    private final Opener opener;
    private final LogFolder logs;
    private final Platform platform;
    private final LongConsumer latest;
    private final MovedRecords moves = new MovedRecords();
    private final EditedContents edits = new EditedContents();
    private final Map<Integer, Long> definitions = new HashMap<>();
    private @Nullable OpenJournal work;
    private Consumer<Runnable> callbackWrapper = Runnable::run;

    /**
     * Creates a store that also makes the node's ids continue after a restart, even if the clock
     * was set back. {@link #recover} opens its journal.
     *
     * @param folder a folder that no other store uses
     * @param streams another such folder, which the first stream creates
     */
    public JournalStore(
            Path folder,
            Path streams,
            JournalSettings settings,
            Platform platform,
            UlidSource ids) {
        this(
                (replay, relocation) ->
                        Journal.open(
                                folder, settings, platform.with(ids.clock()), replay, relocation),
                LogFolder.at(streams),
                platform,
                ids::startAfter);
    }

    /** Creates a store whose journal comes from an opener. */
    public JournalStore(Opener opener, LogFolder logs, Platform platform) {
        this(opener, logs, platform, time -> {});
    }

    private JournalStore(Opener opener, LogFolder logs, Platform platform, LongConsumer latest) {
        this.opener = opener;
        this.logs = logs;
        this.platform = platform;
        this.latest = latest;
    }

    /** Opens a journal. */
    @FunctionalInterface
    public interface Opener {

        /** Opens the journal and replays its records. */
        Journal open(ReplayListener replay, Relocation relocation);
    }

    /**
     * The folder of the streams' logs.
     *
     * @param opener creates it if necessary; called at most once with success
     */
    public record LogFolder(BooleanSupplier exists, Supplier<StreamLogs> opener) {

        /** Returns a folder of the file system. */
        public static LogFolder at(Path path) {
            return new LogFolder(() -> Files.isDirectory(path), () -> StreamLogs.open(path));
        }
    }

    /** Returns the number of appends that streams have refused for the state of their files. */
    public long refusedByStreams() {
        return work == null ? 0 : work.streams.refused();
    }

    /**
     * Returns the journal's status, whose state also tells of a stream that takes no messages;
     * empty before the journal is open.
     */
    public Optional<JournalStatus> status() {
        return Optional.ofNullable(work).map(open -> open.streams.worsen(open.journal.status()));
    }

    /** Returns {@link Journal#sequence}; 0 while the store is not open. */
    public long sequence() {
        return Optional.ofNullable(work).map(open -> open.journal.sequence()).orElse(0L);
    }

    public long sequenceAtOpen() {
        return work().journal.sequenceAtOpen();
    }

    @Override
    public void batchCallbacksWith(Consumer<Runnable> turn) {
        callbackWrapper = turn;
    }

    @Override
    public void recover(Recovery recovery) {
        QueueReplay replayed = new QueueReplay();
        Journal journal = opener.open(replayed, moves::put);
        work = new OpenJournal(journal, moves, logs, platform);
        JournalStreams streams = work.streams;
        journal.notifyWithin(callbacks -> callbackWrapper.accept(() -> streams.commit(callbacks)));
        long before = replayed.latest(journal.latest());
        latest.accept(before);
        ClockCorrection elapsed = new ClockCorrection(before, platform.clock().millis());
        replayed.present(recovery, work, definitions, edits, elapsed);
    }

    @Override
    public void save(StoredQueue queue) {
        Journal journal = work().journal;
        work().streams.configure(queue.number(), queue.settings());
        AwaitedWrite written = new AwaitedWrite();
        long position =
                journal.append(QUEUE, QueueRecord.write(queue), NOTHING, SyncLevel.DISK, written);
        journal.drive();
        written.await();
        Long before;
        synchronized (definitions) {
            before = definitions.put(queue.number(), position);
        }
        if (before != null) {
            work().discard(before);
        }
    }

    @Override
    public void drop(int queue, long[] refs) {
        Long position;
        synchronized (definitions) {
            position = definitions.remove(queue);
        }
        if (position != null) {
            AwaitedWrite written = new AwaitedWrite();
            work().release(position, 0, Durability.DISK, written);
            while (work().journal.drive() && !written.isDone()) {
                // Write the journal's pending records on this thread instead of waiting for its
                // writer. One call may end before it reaches this record, so repeat.
            }
            written.await();
        }
        for (long ref : refs) {
            finish(ref, ALL, Durability.OS, Progress.IGNORED);
        }
        work().streams.drop(queue);
        work().marks.stamped.drop(queue);
    }

    @Override
    public void checkRoomForStream(long bytes) {
        work().streams.checkRoomForStream(bytes);
    }

    @Override
    public StreamStore stream(StoredQueue queue) {
        return work().streams.of(queue);
    }

    @Override
    public void put(StoredMessage message, Durability level, Progress progress) {
        byte[] header = header(message);
        byte[] body = message.content().payload().bytes();
        Journal journal = work().journal;
        if (level == Durability.MEMORY) {
            long position =
                    journal.append(MESSAGE, header, body, SyncLevel.OS, AppendListener.IGNORED);
            progress.reached(position, Durability.MEMORY);
        } else {
            journal.appendInBurst(
                    MESSAGE, header, body, safe(level), new AppendCallback(level, progress));
        }
    }

    @Override
    public void putInOrder(StoredMessage message, Durability level, Progress progress) {
        work().placeReleases();
        put(message, level, progress);
    }

    @Override
    public void finishInOrder(long ref, Durability level, Progress progress) {
        work().releaseInOrder(ref, forget(ref), level, progress);
    }

    @Override
    public long maxBytes() {
        return work().journal.usableBytes();
    }

    @Override
    public int maxMessageBytes() {
        return work().journal.maxRecordBytes();
    }

    @Override
    public void putAndDrive(StoredMessage message, Durability level, Progress progress) {
        if (level == Durability.MEMORY) {
            put(message, level, progress);
            return;
        }
        byte[] body = message.content().payload().bytes();
        AppendCallback callback = new AppendCallback(level, progress);
        work().journal.appendAndDrive(MESSAGE, header(message), body, safe(level), callback);
    }

    @Override
    public long[] putAll(
            long batch, List<StoredMessage> messages, List<byte[]> notes, Durability level) {
        return work().batches.write(batch, messages, notes, safe(level));
    }

    @Override
    public long[] putAll(
            long batch,
            List<StoredMessage> messages,
            List<byte[]> notes,
            List<StreamStore.Append> appends,
            Durability level) {
        return appends.isEmpty()
                ? putAll(batch, messages, notes, level)
                : work().batches.write(batch, messages, notes, appends);
    }

    @Override
    public long[] putNotesAhead(List<byte[]> notes) {
        return work().batches.appendAhead(notes);
    }

    @Override
    public void putNote(byte[] note, Progress progress) {
        work().batches.append(note, new AppendCallback(Durability.DISK, progress));
    }

    @Override
    public long putUrgentNote(byte[] note) {
        return work().batches.writeUrgent(note);
    }

    @Override
    public void removeNotes(List<Long> refs, Durability level) {
        work().batches.remove(refs, level);
    }

    private byte[] header(StoredMessage message) {
        long replaced = message.replaced().map(copy -> sequence(copy.ref())).orElse(0L);
        return MessageRecord.header(message, replaced);
    }

    /*
     * Returns a message's sequence in the journal. A message without a state record, such as a
     * waiting one that is moved, has to be read for that.
     */
    private long sequence(long ref) {
        long known = work().states.sequence(ref);
        return known != 0
                ? known
                : work().journal.read(moves.resolve(ref)).map(JournalRecord::sequence).orElse(0L);
    }

    static SyncLevel safe(Durability level) {
        return level == Durability.DISK ? SyncLevel.DISK : SyncLevel.OS;
    }

    @Override
    public MessageContent read(long ref) {
        JournalRecord entry = work().read(ref);
        return edits.apply(ref, MessageRecord.content(entry.header(), entry.body()));
    }

    @Override
    public StoredMessage readWhole(long ref) {
        JournalRecord entry = work().read(ref);
        return new StoredMessage(
                MessageRecord.head(entry.header().duplicate()).head(),
                edits.apply(ref, MessageRecord.content(entry.header(), entry.body())));
    }

    @Override
    public void readTogether(long[] refs, int count, @Nullable MessageContent[] into) {
        long[] positions = new long[count];
        for (int i = 0; i < count; i++) {
            positions[i] = moves.resolve(refs[i]);
        }
        work().journal
                .readTogether(
                        positions,
                        count,
                        (i, entry) -> into[i] = contentOrNull(edits, refs[i], entry));
    }

    @Override
    public KeptMessages keep() {
        moves.beginRetention();
        Journal.Retained records = work().journal.retain();
        EditedContents edited = edits.snapshot();
        return new KeptMessages() {
            @Override
            public List<MessageContent> read(long[] refs) {
                return readKept(records, edited, refs);
            }

            @Override
            public void close() {
                records.close();
                moves.endRetention();
            }
        };
    }

    private List<MessageContent> readKept(
            Journal.Retained records, EditedContents edited, long[] refs) {
        long[] positions = Arrays.stream(refs).map(moves::resolve).toArray();
        @Nullable MessageContent[] near = new @Nullable MessageContent[refs.length];
        records.readTogether(
                positions, (i, entry) -> near[i] = contentOrNull(edited, refs[i], entry));
        List<MessageContent> all = new ArrayList<>(refs.length);
        for (int i = 0; i < refs.length; i++) {
            MessageContent content = near[i];
            if (content == null) {
                JournalRecord entry =
                        records.read(positions[i])
                                .orElseThrow(
                                        () ->
                                                MpregException.of(
                                                        ErrorCode.STORAGE_FULL,
                                                        "the full journal has freed the space of consumed messages"));
                content =
                        edited.apply(refs[i], MessageRecord.content(entry.header(), entry.body()));
            }
            all.add(content);
        }
        return all;
    }

    /*
     * Returns null for a malformed record, so that it does not fail a whole batch read. The record
     * is later read alone, and that read reports the error.
     */
    private static @Nullable MessageContent contentOrNull(
            EditedContents edits, long ref, JournalRecord entry) {
        try {
            return edits.apply(ref, MessageRecord.content(entry.header(), entry.body()));
        } catch (RuntimeException e) {
            return null;
        }
    }

    @Override
    public void finish(long ref, int group, Durability level, Progress progress) {
        if (group == ALL) {
            work().release(ref, forget(ref), level, progress);
        } else {
            work().states.change(ref, states -> states.finished(group), level, progress);
        }
    }

    @Override
    public void finish(long ref, List<StoredMark> marks, Durability level, Progress progress) {
        work().release(ref, forget(ref), marks, level, progress);
    }

    /** Forgets the state of a message, and returns the position of its record; 0 for none. */
    private long forget(long ref) {
        edits.forget(ref);
        return work().states.forget(ref);
    }

    @Override
    public void putMarks(List<StoredMark> marks) {
        work().marks.write(marks, SyncLevel.DISK);
    }

    @Override
    public void change(
            long ref, UnaryOperator<StoredCopies> change, Durability level, Progress progress) {
        work().states.change(ref, change, level, progress);
    }

    @Override
    public void edit(long ref, MessageEdit edit, Durability level, Progress progress) {
        // The edit is stored inside the message's state record, which must fit into one journal
        // record. Limit the edit to a quarter of that size: its text is counted in characters,
        // which take up to three bytes each, and the record also holds the dead-letter causes.
        change(
                ref,
                states -> states.edited(edit),
                level,
                edits.begin(ref, edit, maxMessageBytes() / 4, progress));
    }

    @Override
    public void drive() {
        work().journal.drive();
    }

    @Override
    public void close() {
        if (work != null) {
            work.close();
        }
    }

    private OpenJournal work() {
        return Objects.requireNonNull(work, "the store was not recovered");
    }

    /** Forwards the result of an append. */
    static final class AppendCallback implements AppendListener {
        private final Durability level;
        private final Progress progress;

        AppendCallback(Durability level, Progress progress) {
            this.level = level;
            this.progress = progress;
        }

        @Override
        public void onDurable(long position) {
            progress.reached(position, level);
        }

        @Override
        public void onFailure(MpregStorageException failure) {
            progress.failed(failure);
        }
    }
}
