package io.mpreg.engine.journal.stream;

import io.mpreg.api.MpregException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The retained records of one stream, numbered by consecutive offsets.
 *
 * <p><b>Durability.</b> Appends and trims take effect at once, and are durable after the next
 * {@link #force}. The caller keeps them in a write-ahead store until then, and repeats them after a
 * start. A start finds every record below {@link #forced}, and perhaps some more; all that it finds
 * are forced.
 *
 * <p><b>Threads.</b> Thread-safe, but the caller orders its appends. Only {@link #force} waits for
 * the disk to persist anything, and neither it nor a read delays an append.
 *
 * <p><b>Failure.</b> On a full disk records wait on the heap and stay readable; the caller stops
 * appending while {@link #hasRoom} is false, and flushes or forces now and then. After a failed
 * write or force nothing more is forced until the next start. Damage costs the damaged records
 * only. A closed log refuses reads and changes with {@code UNAVAILABLE}.
 */
public final class StreamLog {

    /** The appended bytes after which an append flushes by itself. */
    private static final int FLUSH_BYTES = 1 << 20;

    private final StreamFolder folder;
    private final AtomicLong unflushed = new AtomicLong();
    private volatile StreamLogRecovery.Opened parts;

    StreamLog(StreamFolder folder) {
        this.folder = folder;
        this.parts = StreamLogRecovery.open(folder, Long.MAX_VALUE);
    }

    /** Returns the first retained offset; {@link #next} if nothing is retained. */
    public long first() {
        return parts.chain().first();
    }

    /** Returns the offset of the next record. */
    public long next() {
        return parts.chain().next();
    }

    /** Returns the bytes of the records in the retained files. */
    public long bytes() {
        return parts.chain().bytes();
    }

    /** Sizes the files for a retention. A limit of 0 or {@code Long.MAX_VALUE} is none. */
    public void limits(long retainMs, long retainBytes) {
        parts.chain().limits(retainMs, retainBytes);
    }

    /**
     * Appends a copy of a record, also on a full or failed disk.
     *
     * @param offset must be {@link #next}
     * @param time in epoch milliseconds; raised to that of the record before
     */
    public void append(long offset, long time, byte[] header, byte[] body) {
        append(offset, time, ByteBuffer.wrap(header), ByteBuffer.wrap(body));
    }

    /** Appends the remaining bytes of two buffers, whose positions stay unchanged. */
    public void append(long offset, long time, ByteBuffer header, ByteBuffer body) {
        add(StreamRecordFormat.encode(offset, Math.max(time, parts.chain().time()), header, body));
    }

    /** Hands the appended records to the operating system. {@link #hasRoom} tells the outcome. */
    public void flush() {
        unflushed.set(0);
        parts.writer().flush();
    }

    /**
     * Flushes, makes the written records and {@link #first} durable, and deletes the trimmed files.
     * On a full disk {@link #forced} may stay below {@link #next}.
     *
     * @throws io.mpreg.api.MpregStorageException if nothing was made durable
     */
    public void force() {
        parts.writer().force();
    }

    /** Returns whether a force has anything to do. */
    public boolean needsForce() {
        return parts.writer().needsForce();
    }

    /** Returns the offset below which every retained record is durable. */
    public long forced() {
        return parts.writer().durable().forced();
    }

    /** Returns the first offset that a start would find at least. */
    public long forcedFirst() {
        return parts.writer().durable().first();
    }

    /** Returns false while records wait because the last flush could not write them. */
    public boolean hasRoom() {
        return parts.writer().hasRoom();
    }

    /** Returns the reason for a lack of room: {@code MPREG-3004} or {@code MPREG-3001}. */
    public Optional<MpregException> problem() {
        return parts.writer().problem();
    }

    /**
     * Reads consecutive records, from {@link #first} on if that is higher than the given offset.
     *
     * @param maxBytes the limit of the stored bytes, which the first record may exceed
     * @return the offset after the last record that was read or skipped; without any, the start
     * @throws io.mpreg.api.MpregStorageException {@code MPREG-3001} if the disk refuses the read
     */
    public long read(long from, int maxRecords, long maxBytes, Sink sink) {
        return parts.reader()
                .read(
                        from,
                        maxRecords,
                        maxBytes,
                        new StreamLogReader.Visitor() {
                            @Override
                            public boolean take(RecordScanner record) {
                                sink.record(
                                        record.offset(),
                                        record.time(),
                                        record.header(),
                                        record.body());
                                return true;
                            }

                            @Override
                            public void skipped(long from, long to) {
                                sink.skipped(from, to);
                            }
                        });
    }

    /** Returns the first retained offset whose time is at least the given one, or {@link #next}. */
    public long offsetAt(long time) {
        return parts.reader().offsetAt(time);
    }

    /**
     * Returns the offset to trim to under a retention, without any I/O. Whole files go: those whose
     * last record is too old, and the oldest while the log is too large, except the newest.
     *
     * @param retainMs as in {@link #limits}
     */
    public long firstToKeep(long now, long retainMs, long retainBytes) {
        return parts.chain().firstToKeep(now, retainMs, retainBytes);
    }

    /**
     * Raises {@link #first}, and {@link #next} if that is lower, without any I/O. The next force
     * deletes the files.
     */
    public void trim(long first) {
        parts.chain().trim(first);
    }

    /**
     * Raises {@link #next} and keeps the older records. The offsets between them read as damage.
     */
    public void skipTo(long next) {
        parts.chain().skipTo(next);
    }

    /**
     * Removes the records from an offset on, durably; a crash meanwhile leaves a longer prefix. No
     * other thread may use the log during the call, and a failure closes it.
     *
     * @param next at least {@link #first}
     */
    public void truncate(long next) {
        if (next < first()) {
            throw new IllegalArgumentException(
                    "next must be at least " + first() + ", was " + next);
        }
        if (next >= next()) {
            return;
        }
        force();
        if (forced() < next) {
            throw problem().orElseThrow();
        }
        StreamChain before = parts.chain();
        close();
        parts = StreamLogRecovery.open(folder, next);
        parts.chain().limitsOf(before);
    }

    /** Returns the names of the retained files that a start or a read found damaged or missing. */
    public List<String> damaged() {
        return parts.damage().names(parts.chain().first());
    }

    /** Reads like {@link #read} into a block that the log of another node can accept. */
    public Block export(long from, int maxBytes) {
        return StreamBlockCodec.export(parts.chain(), parts.reader(), from, maxBytes);
    }

    /**
     * Returns the records of an exported block, and appends none.
     *
     * @throws io.mpreg.api.MpregStorageException {@code MPREG-3002} if the block is damaged
     */
    public ExportedRecords decode(byte[] block) {
        return new ExportedRecords(StreamBlockCodec.decode(folder.disk(), block));
    }

    /**
     * Appends the records of an exported block from {@link #next} on, so a repeated block does no
     * harm. Offsets that the sender has lost stay without records. If the sender has trimmed the
     * next offset away, this log is trimmed alike.
     *
     * @throws io.mpreg.api.MpregStorageException {@code MPREG-3002} if the block is damaged or a
     *     block before it is missing; nothing was appended
     */
    public void accept(byte[] block) {
        StreamBlockCodec.Decoded decoded = StreamBlockCodec.decode(folder.disk(), block);
        if (decoded.from() > next()) {
            if (decoded.first() < decoded.from()) {
                throw StreamLogErrors.badBlock(
                        folder.disk(),
                        "it begins at offset " + decoded.from() + ", not at " + next());
            }
            parts.chain().trim(decoded.from());
        }
        for (byte[] record : decoded.records()) {
            long offset = StreamRecordFormat.offset(ByteBuffer.wrap(record), 0);
            if (offset >= next()) {
                parts.chain().skipTo(offset);
                add(record);
            }
        }
        parts.chain().skipTo(decoded.next());
    }

    /**
     * Replaces each damaged file for which a source has all records, for one thread at a time. The
     * log stays in use meanwhile.
     */
    public void mend(Source source) {
        StreamLogRecovery.Opened open = parts;
        new FileMending(folder, open, source).run();
    }

    /** The records of a log, from wherever they are whole. */
    @FunctionalInterface
    public interface Source {
        /** Reads like {@link StreamLog#read}. */
        long read(long from, int maxRecords, long maxBytes, Sink sink);
    }

    /** Closes the log without forcing it. */
    void close() {
        parts.writer().close();
    }

    private void add(byte[] record) {
        parts.chain().add(record);
        if (unflushed.addAndGet(record.length) >= FLUSH_BYTES) {
            flush();
        }
    }

    /**
     * Receives the records of a read.
     *
     * <p><b>Threads.</b> Called on the reading thread, with no lock held.
     */
    @FunctionalInterface
    public interface Sink {

        /** Receives a record. Its buffers may lack an array, and are valid only during the call. */
        void record(long offset, long time, ByteBuffer header, ByteBuffer body);

        /** Learns that the records from one offset up to, but without, another are lost. */
        default void skipped(long from, long to) {}
    }

    /**
     * Records on their way to another node.
     *
     * @param next the offset at which the following block begins
     * @param bytes the argument of {@link #accept}
     */
    @SuppressWarnings("ArrayRecordComponent") // Blocks are never compared.
    public record Block(long next, byte[] bytes) {}
}
