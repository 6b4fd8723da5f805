package io.mpreg.engine.queue.stream;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.state.ConsumerState;
import io.mpreg.engine.queue.state.DyingCopy;
import io.mpreg.engine.queue.state.LoadedMessage;
import io.mpreg.engine.queue.state.QueueEffects.StreamEffects;
import io.mpreg.engine.queue.state.QueueReadings;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.queue.state.StreamFeeds;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A running stream: the operations on its groups and its retained messages. It checks no
 * permissions.
 *
 * <p><b>Threads.</b> Thread-safe. A change of a group blocks until it is stored. Such changes take
 * turns, under a lock that comes before those of the queue.
 */
public final class LiveStream {

    /** The number of messages after which a page ends. */
    public static final int PAGE_MESSAGES = StreamReader.MAX_SCANNED;

    private static final Logger LOG = System.getLogger(LiveStream.class.getName());
    private static final long TIMEOUT_MS = 60_000;

    /**
     * The writes that a change may wait for: its messages, and the parts and cursors of an earlier
     * round and of its own.
     */
    private static final int WRITES = 5;

    private final StreamContext context;
    private final StreamHost queue;
    private final StreamReader reader;
    private final CursorRounds cursors;
    private final LetterWriter letters;
    private final Retention retention;
    private final ReentrantLock changing = new ReentrantLock();

    /**
     * True from a failed load to the next good one, so that only the first failure is a warning.
     */
    private final AtomicBoolean unreadable = new AtomicBoolean();

    public LiveStream(StreamContext context) {
        this.context = context;
        this.queue = context.queue();
        this.reader = new StreamReader(context.log());
        this.cursors = new CursorRounds(context);
        this.letters = new LetterWriter(context, reader);
        this.retention = new Retention(context, reader);
    }

    public StreamStore store() {
        return context.log();
    }

    public StreamInfo info() {
        return queue.call(state -> QueueReadings.stream(state).orElseThrow());
    }

    /**
     * Reads a page of messages. It ends after 10,000 messages or 16 MiB, even if none has matched.
     *
     * @param pattern selects messages by their topics
     * @param maxBytes the size of the page's contents, which only a single message exceeds
     */
    public StreamPage read(
            StreamPosition from, int limit, Optional<TopicPattern> pattern, int maxBytes) {
        queue.checkOpen();
        return reader.page(from, limit, pattern, maxBytes);
    }

    /**
     * Works like {@link #read(StreamPosition, int, Optional, int)}, but the sink gets the messages,
     * and the result has none. A failure behind the first message only ends the page.
     */
    public StreamPage scan(
            StreamPosition from,
            int limit,
            Optional<TopicPattern> pattern,
            int maxBytes,
            StreamStore.RecordSink sink) {
        queue.checkOpen();
        return reader.scan(from, limit, pattern, maxBytes, sink);
    }

    /** Returns a message, unless the retention or damage has taken it. */
    public Optional<LoadedMessage> find(long offset) {
        return reader.find(offset);
    }

    /**
     * Reads some messages with their terms, fewer if they are large.
     *
     * @return the offset at which the next read begins
     */
    public long read(StreamPosition from, int count, List<LoadedMessage> into) {
        queue.checkOpen();
        return reader.read(reader.resolve(from).offset(), count, into);
    }

    /** Works like {@link StreamReader#search}. */
    public Map<Ulid, Long> search(Set<Ulid> ids) {
        return reader.search(ids);
    }

    // Groups

    /**
     * Attaches a consumer once its group and the group's position are stored.
     *
     * @param from the position of a group that has not had a consumer
     * @param attaching gets the position; the group is not deleted meanwhile
     */
    public <T> T attach(String group, StreamPosition from, Function<StreamStart, T> attaching) {
        Optional<StreamStart> wanted =
                from.equals(StreamPosition.NEXT)
                        ? Optional.empty()
                        : Optional.of(reader.resolve(from));
        return inTurn(
                () -> {
                    StreamStart start = queue.call(s -> s.streamGroups().enter(group, wanted));
                    confirm(group);
                    return attaching.apply(start);
                });
    }

    /** Creates a missing group at a position, which its first consumer may replace. */
    public void reserve(String group, StreamPosition from) {
        long offset = reader.resolve(from).offset();
        change(group, state -> state.streamGroups().reserve(group, offset));
    }

    /** Moves a group, which may be consuming or missing, and returns when that is stored. */
    public StreamStart seek(String group, StreamPosition from) {
        StreamStart start = reader.resolve(from);
        boolean missing = !queue.call(state -> state.streamGroups().exists(group));
        change(group, state -> state.streamGroups().seek(group, start.offset()));
        if (missing) {
            LOG.log(
                    Logger.Level.WARNING,
                    "a seek has created group ''{0}'' of stream ''{1}''; if the name is mistyped, remove it with ''mpreg queue rm-group''",
                    LogText.of(group),
                    queue.name());
        }
        return start;
    }

    /**
     * Deletes a group with its dead letters; returns false if there is none of that name.
     *
     * @throws MpregException {@link ErrorCode#CONFLICT} if it has a consumer
     */
    public boolean deleteGroup(String group) {
        return inTurn(
                () -> {
                    boolean deleted = await(state -> state.streamGroups().delete(group));
                    if (deleted) {
                        queue.save();
                    }
                    return deleted;
                });
    }

    /** Returns whether a group was deleted lately, so that an older list of groups may have it. */
    public boolean isDeleted(String group) {
        return queue.call(state -> state.streamGroups().isDeleted(group));
    }

    /** Returns the cursors of all groups for another node. The queue may be closed. */
    public List<byte[]> exportCursors() {
        return queue.call(state -> state.streamGroups().export());
    }

    /** Stores the cursors that {@link #exportCursors} has returned at the former owner. */
    public void importCursors(List<byte[]> exported) {
        inTurn(
                () -> {
                    await(
                            state -> {
                                state.streamGroups().adopt(exported);
                                return true;
                            });
                    queue.save();
                    return true;
                });
    }

    private void change(String group, Consumer<QueueState> command) {
        inTurn(
                () -> {
                    queue.run(command);
                    confirm(group);
                    return true;
                });
    }

    private <T> T inTurn(Supplier<T> change) {
        changing.lock();
        try {
            queue.checkOpen();
            retention.tickSoon();
            return change.get();
        } finally {
            changing.unlock();
        }
    }

    /*
     * Waits until a group's cursor and the definition are stored. The group may exist without them,
     * if an earlier caller's write has failed or timed out.
     */
    private void confirm(String group) {
        if (!queue.call(state -> state.streamGroups().isStored(group))) {
            CompletableFuture<Long> stored = new CompletableFuture<>();
            cursors.write(new Continuation(stored::complete, stored::completeExceptionally));
            await(stored);
        }
        if (!queue.definition().groupNames().contains(group)) {
            queue.save();
        }
    }

    private <T> T await(Function<QueueState, T> command) {
        CompletableFuture<Long> stored = new CompletableFuture<>();
        T result =
                queue.call(
                        new Continuation(stored::complete, stored::completeExceptionally), command);
        await(stored);
        return result;
    }

    private void await(CompletableFuture<Long> stored) {
        for (int i = 0; i < WRITES && !stored.isDone(); i++) {
            context.queues().drive();
            context.queues().awaitReplicas();
        }
        try {
            Futures.getUninterruptibly(stored, TIMEOUT_MS);
        } catch (ExecutionException e) {
            Futures.join(stored);
        } catch (TimeoutException e) {
            throw MpregException.of(
                    ErrorCode.TIMED_OUT,
                    "the store of stream '"
                            + queue.name()
                            + "' did not answer within "
                            + TIMEOUT_MS
                            + " ms; the change may or may not be stored",
                    Map.of("queue", queue.name(), "uncertain", true),
                    e);
        }
    }

    // For the running queue

    /** Loads the next messages of a consumer's group, on the consumer's thread. */
    public void load(ConsumerState consumer) {
        queue.call(state -> state.streamFeeds().beginLoad(consumer)).ifPresent(this::load);
    }

    private void load(StreamFeeds.Load load) {
        List<LoadedMessage> messages = new ArrayList<>(load.count());
        long next = -1;
        retention.tickSoon();
        try {
            next = reader.read(load.from(), load.count(), messages);
            unreadable.set(false);
        } catch (RuntimeException e) {
            LOG.log(
                    queue.isClosed() || unreadable.getAndSet(true)
                            ? Logger.Level.DEBUG
                            : Logger.Level.WARNING,
                    "a group of stream ''{0}'' waits, because offset {1} cannot be read now: {2}",
                    queue.name(),
                    Long.toString(load.from()),
                    LogText.of(e.getMessage()));
        }
        long reached = next;
        if (reached > load.from()) {
            queue.run(state -> state.streamFeeds().loaded(load, messages, reached));
        } else {
            queue.run(state -> state.streamFeeds().loadFailed(load));
        }
    }

    /**
     * Reads the content of a message.
     *
     * @throws MpregException {@link ErrorCode#NOT_FOUND} if the retention or damage has taken it
     */
    public MessageContent content(long offset) {
        return reader.find(offset)
                .orElseThrow(
                        () ->
                                MpregException.of(
                                        ErrorCode.NOT_FOUND,
                                        "stream '"
                                                + queue.name()
                                                + "' no longer has the message at offset "
                                                + offset,
                                        Map.of("queue", queue.name())))
                .content();
    }

    /** Reads the contents at consecutive offsets together. It may skip any of them. */
    public void contents(long[] offsets, int count, @Nullable MessageContent[] into) {
        if (offsets[count - 1] - offsets[0] != count - 1) {
            return;
        }
        List<LoadedMessage> found = new ArrayList<>(count);
        reader.read(offsets[0], count, found);
        for (LoadedMessage one : found) {
            int index = (int) Math.min(count, one.offset() - offsets[0]);
            if (index < count && offsets[index] == one.offset()) {
                into[index] = one.content();
            }
        }
    }

    /**
     * Carries out the effects of a step on the stream. They follow the step's other writes.
     *
     * @param caller is told when all are stored
     * @return the progress for those other writes
     */
    public Progress carryOut(StreamEffects effects, Progress caller) {
        for (String group : effects.overtaken()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "group ''{0}'' of stream ''{1}'' misses messages, which the retention has removed or whose file is damaged; consume faster, or raise retainMs and retainBytes",
                    LogText.of(group),
                    queue.name());
        }
        Progress last =
                effects.trimsTo() < 0
                        ? caller
                        : Continuation.then(to -> retention.trim(effects.trimsTo(), to), caller);
        if (effects.dying().isEmpty()) {
            return Continuation.then(cursors::write, last);
        }
        List<CompletableFuture<Long>> stored = new ArrayList<>();
        for (DyingCopy dying : effects.dying()) {
            CompletableFuture<Long> one = new CompletableFuture<>();
            stored.add(one);
            letters.write(dying, new Continuation(one::complete, one::completeExceptionally));
        }
        return Continuation.then(to -> afterLetters(Futures.allOf(stored), to), last);
    }

    /**
     * Stores the cursors after a step that has changed them without asking for that.
     *
     * @param soon true if the caller is in no hurry, and can share a force with later changes
     */
    public void storeCursors(Progress caller, boolean soon) {
        if (soon) {
            cursors.writeSoon(caller);
        } else {
            cursors.write(caller);
        }
    }

    private void afterLetters(CompletableFuture<Void> stored, Progress caller) {
        var unused =
                stored.whenComplete(
                        (done, failure) -> {
                            if (failure == null) {
                                cursors.write(caller);
                            } else if (Futures.unwrap(failure) instanceof MpregException why) {
                                caller.failed(why);
                            }
                        });
    }

    /**
     * Has the retention look at the stream soon: after a start, an append or a change of settings.
     */
    public void watch() {
        retention.tickSoon();
    }

    /** Returns whether a cursor or a dead letter is not stored yet. */
    public boolean isAtWork() {
        return cursors.isAtWork() || letters.isAtWork();
    }

    /** Ends the retention, and passes each later change to the store at once. */
    public void close() {
        retention.close();
        cursors.hurry();
    }
}
