package io.mpreg.engine.queue.replica;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.consensus.spi.AttachmentSource;
import io.mpreg.engine.consensus.spi.MachineFiles;
import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.engine.journal.stream.StreamLog;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.store.RetainedMessages;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The stream logs of one replica, which follow its {@link ReplicatedState}. A log may be ahead of
 * the state, after a restart or a fetch, but only with what the group has committed.
 *
 * <p><b>Threads.</b> Used by the replica's thread. Forces and deletions run on a serial executor.
 */
final class StreamFiles implements MachineFiles, StreamStates.Changes {
    private static final Logger LOG = System.getLogger(StreamFiles.class.getName());
    private static final int TICKS_PER_FORCE = 4;

    final ReplicaStreamLogs logs;
    final String group;
    private final AttachmentSource attachments;
    private final Executor background;
    private final Map<Integer, StreamAppender> appenders = new TreeMap<>();

    /** The dropped streams, whose empty logs stay as long as the stored snapshot has them. */
    private final Set<Integer> obsolete = new TreeSet<>();

    /** Null until the logs agree with it. */
    private @Nullable ReplicatedState state;

    private boolean leads;
    private boolean complete = true;
    private volatile boolean full;
    private volatile Condition condition = Condition.SOUND;
    private volatile Map<Integer, StreamLog> open = Map.of();
    private int ticks;

    /**
     * The troubles of a replica's logs at its last tick.
     *
     * @param lackOfSpace the problem and its remedy, while records wait for space
     * @param damaged the names of the damaged files, by stream
     */
    record Condition(Optional<String> lackOfSpace, Map<String, List<String>> damaged) {
        static final Condition SOUND = new Condition(Optional.empty(), Map.of());
    }

    StreamFiles(
            String group,
            ReplicaStreamLogs logs,
            AttachmentSource attachments,
            Executor background) {
        this.group = group;
        this.logs = logs;
        this.attachments = attachments;
        this.background = background;
    }

    /** Follows a state that replaces the last one. */
    void restore(ReplicatedState restored, List<StreamAttachment> unforced) {
        state = null;
        appenders.clear();
        obsolete.clear();
        logs.queues().stream().filter(restored::isDropped).forEach(obsolete::add);
        for (Range stream : restored.streams().retained()) {
            open(stream.file(), stream.to()).log.trim(stream.from());
        }
        restored.queues().stream().filter(one -> one.settings().isStream()).forEach(this::defined);
        unforced.forEach(message -> appender(message.queue()).add(message));
        state = restored;
        review();
        for (Range gap : gaps()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "MPREG-3002: {0} are missing on this node, which fetches them from the other replicas and does not lead meanwhile",
                    describe(gap));
        }
    }

    private StreamAppender open(int queue, long next) {
        StreamLog log = logs.open(queue);
        if (StreamAppender.fault(log).isPresent()) {
            logs.close(queue);
            log = logs.open(queue);
        }
        StreamAppender appender = new StreamAppender(queue, log, next, attachments, background);
        appenders.put(queue, appender);
        return appender;
    }

    private StreamAppender appender(int queue) {
        StreamAppender appender = appenders.get(queue);
        return appender != null ? appender : open(queue, 0);
    }

    /** Begins or ends a leadership, during which every applied message is readable. */
    void leads(boolean now) {
        leads = now;
        if (now) {
            review();
        }
    }

    /** Returns the messages that a snapshot must keep. */
    List<StreamAttachment> unforced() {
        return appenders.values().stream().flatMap(StreamAppender::unforced).toList();
    }

    int unforcedCount() {
        return appenders.values().stream().mapToInt(StreamAppender::release).sum();
    }

    @Override
    public void defined(StoredQueue stream) {
        RetainedMessages.limits(appender(stream.number()).log, stream.settings());
    }

    @Override
    public void appended(StreamAttachment message) {
        StreamAppender appender = appender(message.queue());
        appender.add(message);
        appender.write(leads);
        if (!appender.log.hasRoom()) {
            full = true;
        }
    }

    @Override
    public void trimmed(int queue, long first) {
        StreamAppender appender = appender(queue);
        appender.log.trim(first);
        appender.forceLater();
    }

    @Override
    public void restarted(int queue, long next) {
        appender(queue).restartAt(next);
        trimmed(queue, next);
    }

    @Override
    public void dropped(int queue) {
        empty(queue);
        appenders.remove(queue);
        obsolete.add(queue);
    }

    private void empty(int queue) {
        StreamAppender appender = appender(queue);
        trimmed(queue, Math.max(appender.next(), appender.log.next()));
    }

    @Override
    public boolean isFull() {
        return full;
    }

    @Override
    public boolean isComplete() {
        return complete;
    }

    @Override
    public void tick() {
        boolean forces = ++ticks % TICKS_PER_FORCE == 0;
        for (StreamAppender appender : appenders.values()) {
            appender.check();
            appender.release();
            if (forces) {
                appender.forceLater();
            }
        }
        review();
        condition = examine();
        if (forces) {
            Map<Integer, StreamLog> all = new TreeMap<>();
            appenders.forEach((queue, appender) -> all.put(queue, appender.log));
            open = all;
        }
    }

    /** Returns the logs of a recent tick by the numbers of their streams, on any thread. */
    Map<Integer, StreamLog> openLogs() {
        return open;
    }

    /** Returns the troubles of the logs, on any thread. */
    Condition condition() {
        return condition;
    }

    private Condition examine() {
        Optional<String> lackOfSpace = Optional.empty();
        Map<String, List<String>> damaged = new TreeMap<>();
        for (Map.Entry<Integer, StreamAppender> stream : appenders.entrySet()) {
            StreamLog log = stream.getValue().log;
            if (lackOfSpace.isEmpty()) {
                lackOfSpace =
                        log.problem()
                                .filter(StreamAppender::isLackOfSpace)
                                .map(Throwable::getMessage);
            }
            List<String> files = log.damaged();
            // Report damage only for known streams. While a snapshot is being fetched, logs can
            // exist for streams that the state does not have yet.
            if (!files.isEmpty() && restored().streams().has(stream.getKey())) {
                damaged.put(restored().nameOf(stream.getKey()), files);
            }
        }
        return new Condition(lackOfSpace, damaged);
    }

    private void review() {
        boolean allComplete = true;
        boolean anyFull = false;
        for (StreamAppender appender : appenders.values()) {
            appender.write(leads);
            allComplete &= appender.isComplete();
            anyFull |= !appender.log.hasRoom();
        }
        complete = allComplete;
        full = anyFull;
    }

    @Override
    public List<Range> gaps() {
        return appenders.values().stream().flatMap(appender -> appender.gap().stream()).toList();
    }

    @Override
    public void skip(Range lost) {
        LOG.log(
                Logger.Level.WARNING,
                "MPREG-3002: {0} are lost on all replicas, and count as missed",
                describe(lost));
        appender(lost.file()).log.skipTo(lost.to());
        review();
    }

    private String describe(Range range) {
        return "the offsets "
                + range.from()
                + " to "
                + (range.to() - 1)
                + " of stream '"
                + restored().nameOf(range.file())
                + "' in replica group "
                + group;
    }

    @Override
    public MachineImage portable(MachineImage image) {
        return LocalImage.of(image).shared();
    }

    @Override
    public List<Range> prepare(MachineImage image) {
        List<Integer> present = logs.queues();
        if (present.isEmpty() && !ReplicatedState.mayHaveStreams(image)) {
            return List.of();
        }
        ReplicatedState offered = ReplicatedState.of(image);
        present.stream()
                .filter(queue -> offered.isDropped(queue) && !restored().isDropped(queue))
                .forEach(this::empty);
        offered.queues().stream().filter(one -> one.settings().isStream()).forEach(this::defined);
        List<Range> lacking = new ArrayList<>();
        for (Range stream : offered.streams().retained()) {
            trimmed(stream.file(), stream.from());
            long next = appender(stream.file()).log.next();
            if (next < stream.to()) {
                lacking.add(new Range(stream.file(), next, stream.to()));
            }
        }
        return lacking;
    }

    @Override
    public boolean force() {
        return appenders.values().stream().allMatch(StreamAppender::force);
    }

    @Override
    public Supplier<Block> export(int file, long from) {
        if (restored().isDropped(file)) {
            return () -> Block.empty(Long.MAX_VALUE, Long.MAX_VALUE);
        }
        StreamAppender appender = appenders.get(file);
        return appender == null ? () -> Block.UNKNOWN : appender.export(from);
    }

    @Override
    public long accept(Range asked, Block block) {
        StreamAppender appender = appenders.get(asked.file());
        if (appender == null) {
            return asked.to();
        }
        appender.log.trim(Math.min(block.first(), asked.to()));
        if (block.records().length > 0) {
            appender.accept(block.records());
        }
        review();
        return appender.log.next();
    }

    @Override
    public boolean hasObsolete() {
        return !obsolete.isEmpty();
    }

    @Override
    public void deleteObsolete() {
        obsolete.forEach(queue -> background.execute(() -> delete(queue)));
        obsolete.clear();
    }

    private void delete(int queue) {
        try {
            logs.delete(queue);
        } catch (MpregException e) {
            // The log stays on the disk, and the next start of the replica deletes it.
            LOG.log(Logger.Level.WARNING, "{0}", e.getMessage());
        }
    }

    @Override
    public void rewind() {
        for (int queue : logs.queues()) {
            if (restored().streams().has(queue)) {
                rewind(queue, Objects.requireNonNull(appenders.get(queue)));
            } else if (!restored().isDropped(queue)) {
                logs.delete(queue);
            }
        }
    }

    private void rewind(int queue, StreamAppender appender) {
        if (appender.log.first() > appender.next()) {
            logs.delete(queue);
            StreamLog empty = logs.open(queue);
            empty.trim(appender.next());
            empty.force();
        } else if (appender.log.next() > appender.next()) {
            appender.log.truncate(appender.next());
        }
    }

    private ReplicatedState restored() {
        if (state == null) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the replica of group "
                            + group
                            + " cannot start on this node; its log names the reason");
        }
        return state;
    }
}
