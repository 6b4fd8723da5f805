package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A store on the heap with one stream, whose writes take effect in order when the test lets them.
 * Its retention counts single messages, and takes {@code retainBytes} for their number.
 */
final class ScriptedStore implements QueueStore, StreamStore {

    /** The data that survive a crash. */
    private static final class Durable {
        final Map<Integer, StoredQueue> queues = new TreeMap<>();
        final Map<Long, StoredMessage> messages = new TreeMap<>();
        final Map<Long, StoredCopies> copies = new TreeMap<>();
        final Map<Integer, byte[]> cursors = new TreeMap<>(RECOVERY_ORDER);
        final List<StoredMark> marks = new ArrayList<>();
        final List<StoredMessage> log = new ArrayList<>();
        final Set<Long> damaged = new HashSet<>();
        int stream;
        long first;
        long refs;
    }

    boolean full;
    boolean unreadable;

    /** The largest content that {@link #put} takes. */
    int maxBytes = Integer.MAX_VALUE;

    boolean leased = true;
    int reads;
    int cursorWrites;

    /** Runs once, after the next read has found its messages. */
    Runnable duringRead = () -> {};

    /** The number of writes after which the store fails all others. */
    int writesLeft = Integer.MAX_VALUE;

    private final Durable disk;
    private final ArrayDeque<Runnable> pending = new ArrayDeque<>();

    ScriptedStore() {
        this(new Durable());
    }

    private ScriptedStore(Durable disk) {
        this.disk = disk;
    }

    /** Loses the pending writes, and returns the store of the next start. */
    ScriptedStore crash() {
        writesLeft = 0;
        pending.clear();
        return new ScriptedStore(disk);
    }

    void damage(long offset) {
        disk.damaged.add(offset);
    }

    Map<Integer, byte[]> cursors() {
        return disk.cursors;
    }

    int ordinaryMessages() {
        return disk.messages.size();
    }

    /** Performs the oldest pending write, if there is one. */
    boolean step() {
        Runnable write = pending.poll();
        if (write != null) {
            write.run();
        }
        return write != null;
    }

    @Override
    public void drive() {
        while (!pending.isEmpty()) {
            step();
        }
    }

    private void write(Progress progress, LongSupplier change) {
        pending.add(
                () -> {
                    if (writesLeft > 0) {
                        writesLeft--;
                        progress.reached(change.getAsLong(), Durability.DISK);
                    } else {
                        progress.failed(ended());
                    }
                });
    }

    private void apply(Progress progress, Runnable change) {
        write(
                progress,
                () -> {
                    change.run();
                    return 0;
                });
    }

    private static MpregException ended() {
        return MpregException.of(ErrorCode.STORAGE, "the store has ended");
    }

    private void admit() {
        if (full) {
            throw MpregException.of(ErrorCode.STORAGE_FULL, "the disk is full");
        }
    }

    @Override
    public void recover(Recovery recovery) {
        disk.queues.values().forEach(recovery::queue);
        disk.cursors.forEach((bit, state) -> recovery.cursor(disk.stream, bit, state));
        disk.marks.forEach(recovery::mark);
        disk.messages.forEach(
                (ref, message) ->
                        recovery.message(
                                ref,
                                message.head(),
                                message.content().size(),
                                disk.copies.getOrDefault(ref, StoredCopies.FRESH)));
    }

    @Override
    public void save(StoredQueue queue) {
        if (writesLeft == 0) {
            throw ended();
        }
        writesLeft--;
        disk.queues.put(queue.number(), queue);
    }

    @Override
    public void drop(int queue, long[] refs) {
        disk.queues.remove(queue);
        for (long ref : refs) {
            remove(ref);
        }
    }

    private void remove(long ref) {
        if (ref <= 0) {
            throw new AssertionError("an offset is no reference: " + ref);
        }
        disk.messages.remove(ref);
        disk.copies.remove(ref);
    }

    @Override
    public void put(StoredMessage message, Durability level, Progress progress) {
        if (message.content().size() > maxBytes) {
            throw MpregException.of(ErrorCode.PAYLOAD_TOO_LARGE, "the message is too large");
        }
        admit();
        write(
                progress,
                () -> {
                    disk.messages.put(++disk.refs, message);
                    return disk.refs;
                });
    }

    @Override
    public MessageContent read(long ref) {
        return readWhole(ref).content();
    }

    @Override
    public StoredMessage readWhole(long ref) {
        return disk.messages.get(ref);
    }

    @Override
    public void finish(long ref, int group, Durability level, Progress progress) {
        if (group == ALL) {
            apply(progress, () -> remove(ref));
        } else {
            change(ref, copies -> copies.finished(group), level, progress);
        }
    }

    @Override
    public void change(
            long ref, UnaryOperator<StoredCopies> change, Durability level, Progress progress) {
        apply(
                progress,
                () ->
                        disk.copies.put(
                                ref,
                                change.apply(disk.copies.getOrDefault(ref, StoredCopies.FRESH))));
    }

    @Override
    public boolean mayDeliver() {
        return leased;
    }

    /* Like a real store, it takes nothing from the callbacks of its last writes. */
    @Override
    public void close() {
        for (int last = pending.size(); last > 0; last--) {
            step();
        }
    }

    @Override
    public StreamStore stream(StoredQueue queue) {
        disk.stream = queue.number();
        return this;
    }

    @Override
    public void append(
            StoredMessage message,
            List<StoredMark> marks,
            Durability level,
            Progress progress,
            boolean drive) {
        admit();
        write(
                progress,
                () -> {
                    disk.marks.addAll(marks);
                    disk.log.add(message);
                    return next() - 1;
                });
        if (drive) {
            drive();
        }
    }

    @Override
    public long first() {
        return disk.first;
    }

    @Override
    public long next() {
        return disk.log.size();
    }

    @Override
    public long bytes() {
        return next() - first();
    }

    @Override
    public List<String> damaged() {
        return disk.damaged.isEmpty() ? List.of() : List.of("file");
    }

    @Override
    public long scan(long from, int maxRecords, int maxBytes, RecordSink sink) {
        reads++;
        if (unreadable) {
            throw MpregException.of(ErrorCode.STORAGE, "the disk does not answer");
        }
        long offset = Math.max(from, first());
        for (int count = 0, bytes = 0; offset < next() && count < maxRecords; offset++) {
            StoredMessage message = disk.log.get((int) offset);
            if (count > 0 && bytes + message.content().size() > maxBytes) {
                break;
            }
            if (!disk.damaged.contains(offset)) {
                sink.record(
                        offset,
                        message.head(),
                        message.content().withPayload(ByteBuffer.allocate(0)),
                        ByteBuffer.wrap(message.content().payload().bytes()));
                count++;
                bytes += message.content().size();
            }
        }
        Runnable once = duringRead;
        duringRead = () -> {};
        once.run();
        return offset;
    }

    @Override
    public long offsetAt(long time) {
        long offset = first();
        while (offset < next() && disk.log.get((int) offset).head().sentAt() < time) {
            offset++;
        }
        return offset;
    }

    @Override
    public long firstToKeep(long now, QueueSettings settings) {
        long byAge = settings.retainTime().map(time -> offsetAt(now - time.toMillis())).orElse(0L);
        return Math.max(Math.max(first(), byAge), next() - settings.retainBytes().orElse(next()));
    }

    @Override
    public void trim(long first, Progress progress) {
        apply(progress, () -> disk.first = Math.max(disk.first, first));
    }

    @Override
    public void putCursor(int bit, byte @Nullable [] state, Durability level, Progress progress) {
        if (state == null ? bit < FIRST_PART : state.length > MAX_CURSOR_BYTES) {
            throw new AssertionError("the cursor is missing or too large");
        }
        cursorWrites++;
        apply(progress, () -> disk.cursors.compute(bit, (same, before) -> state));
    }
}
