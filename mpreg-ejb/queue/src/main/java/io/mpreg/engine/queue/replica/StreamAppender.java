package io.mpreg.engine.queue.replica;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.AttachmentSource;
import io.mpreg.engine.consensus.spi.MachineFiles.Block;
import io.mpreg.engine.consensus.spi.MachineFiles.Range;
import io.mpreg.engine.journal.stream.StreamLog;
import io.mpreg.engine.queue.store.RecordFormats;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies one stream's messages from a replica's Raft log into its stream log. A message waits while
 * the stream log has no room or lacks earlier ones, is then appended, and stays an attachment until
 * it is forced. Offsets that the stream log has are skipped, so entries may be applied again.
 *
 * <p><b>Threads.</b> Used by the replica's thread. Forces run on an executor.
 */
final class StreamAppender {
    private static final long FORCE_BYTES = 4 << 20;
    private static final int BLOCK_BYTES = 1 << 20;

    /** The bytes that a follower appends at a time, so that it goes on answering. */
    private static final long STEP_BYTES = 8 << 20;

    final StreamLog log;
    private final int queue;
    private final AttachmentSource attachments;
    private final Executor background;
    private final ArrayDeque<StreamAttachment> waiting = new ArrayDeque<>();
    private final ArrayDeque<StreamAttachment> appended = new ArrayDeque<>();

    /** The stream's next offset in the applied state. The log may be ahead of it. */
    private long next;

    private long bytesSinceForce;
    private volatile boolean forcing;
    private volatile @Nullable RuntimeException failure;

    StreamAppender(
            int queue,
            StreamLog log,
            long next,
            AttachmentSource attachments,
            Executor background) {
        this.queue = queue;
        this.log = log;
        this.next = next;
        this.attachments = attachments;
        this.background = background;
    }

    /** Returns the reason for which a log cannot be written, unless it is a lack of space. */
    static Optional<MpregException> fault(StreamLog log) {
        return log.problem().filter(problem -> !isLackOfSpace(problem));
    }

    static boolean isLackOfSpace(RuntimeException e) {
        return e instanceof MpregException known && known.code() == ErrorCode.STORAGE_FULL;
    }

    long next() {
        return next;
    }

    /** Follows a stream that goes on, empty, at a later offset. */
    void restartAt(long offset) {
        next = Math.max(next, offset);
    }

    /** Adds the message that follows those added before. */
    void add(StreamAttachment message) {
        waiting.add(message);
        next = Math.max(next, message.offset() + 1);
    }

    /** Appends waiting messages. A leader appends all, since it confirms them as readable. */
    void write(boolean leads) {
        long bytes = 0;
        while (!waiting.isEmpty() && firstWaiting() <= log.next()) {
            if (firstWaiting() == log.next()) {
                if (!leads && (bytes >= STEP_BYTES || !log.hasRoom())) {
                    break;
                }
                bytes += append(waiting.getFirst());
            }
            appended.add(waiting.remove());
        }
        written(bytes);
    }

    private int append(StreamAttachment message) {
        Attachment stored = attachments.attachment(message.ref());
        long time = RecordFormats.head(stored.header(), 0).head().sentAt();
        log.append(message.offset(), time, stored.header(), stored.body());
        return stored.size();
    }

    /** Appends the records of another replica's log. */
    void accept(byte[] records) {
        log.accept(records);
        written(records.length);
    }

    private void written(long bytes) {
        bytesSinceForce += bytes;
        if (bytesSinceForce >= FORCE_BYTES) {
            forceLater();
        }
    }

    /** Has the log forced, unless that is under way or needless. */
    void forceLater() {
        if (forcing || !isDue()) {
            return;
        }
        forcing = true;
        bytesSinceForce = 0;
        background.execute(
                () -> {
                    try {
                        force();
                    } catch (RuntimeException e) {
                        failure = e;
                    } finally {
                        forcing = false;
                    }
                });
    }

    /** Forces the log on the calling thread; false if the disk has no space for all of it. */
    boolean force() {
        try {
            if (isDue()) {
                log.force();
            }
            return log.forced() >= log.next();
        } catch (MpregException e) {
            if (isLackOfSpace(e)) {
                return false;
            }
            throw e;
        }
    }

    /*
     * A log that has run out of disk space is forced even if it has nothing to write, because only
     * a new attempt shows that there is space again.
     */
    private boolean isDue() {
        return log.needsForce() || !log.hasRoom();
    }

    /** Throws the failure of a write or a force, which only a new start of the replica mends. */
    void check() {
        RuntimeException cause = failure != null ? failure : fault(log).orElse(null);
        if (cause != null) {
            throw cause;
        }
    }

    /** Forgets the forced messages, and returns the number of the others. */
    int release() {
        long forced = log.forced();
        while (!appended.isEmpty() && appended.getFirst().offset() < forced) {
            appended.remove();
        }
        return appended.size() + waiting.size();
    }

    /** Returns the messages whose attachments are still needed, in their order. */
    Stream<StreamAttachment> unforced() {
        release();
        return Stream.concat(appended.stream(), waiting.stream());
    }

    /** Returns the offsets that the replica has lost. */
    Optional<Range> gap() {
        return log.next() < firstWaiting()
                ? Optional.of(new Range(queue, log.next(), firstWaiting()))
                : Optional.empty();
    }

    /** Returns the reading of a block for another replica, which any thread may do. */
    Supplier<Block> export(long from) {
        if (from >= log.next()) {
            long held = Math.max(from, firstWaiting());
            Block none = Block.empty(log.first(), held < next ? held : Long.MAX_VALUE);
            return () -> none;
        }
        return () -> {
            byte[] records = log.export(from, BLOCK_BYTES).bytes();
            return new Block(log.first(), from, records, log.damaged().isEmpty() ? 0 : lost(from));
        };
    }

    private long lost(long from) {
        long[] found = {0};
        long start = Math.max(from, log.first());
        long end =
                log.read(
                        start,
                        Integer.MAX_VALUE,
                        BLOCK_BYTES,
                        (offset, time, header, body) -> found[0]++);
        return end - start - found[0];
    }

    private long firstWaiting() {
        return waiting.isEmpty() ? next : waiting.getFirst().offset();
    }

    /** Returns whether the log has all messages, or lacks only the room for them. */
    boolean isComplete() {
        return log.next() >= (log.hasRoom() ? next : firstWaiting());
    }
}
