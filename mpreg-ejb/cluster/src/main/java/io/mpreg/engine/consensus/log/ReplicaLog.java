package io.mpreg.engine.consensus.log;

import io.mpreg.api.MpregException;
import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.AttachmentSource;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.consensus.spi.ReplicaId;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.StorageDamage;
import io.mpreg.wire.bin.BinaryWriter;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of one replica: its vote, its last snapshot, the entries above a floor, and
 * their attachments.
 *
 * <p>Records are written so that each prefix is consistent: attachments precede their entry, parts
 * precede the end of their snapshot, and a release follows the record that justifies it. A failed
 * write leaves the log usable.
 *
 * <p><b>Threads.</b> Used by the replica's thread; any thread may read attachments.
 */
public final class ReplicaLog implements AttachmentSource {
    private static final byte[] NOTHING = new byte[0];
    private static final long CACHE_BYTES = 2 << 20;
    private static final int PART_BYTES = 512 << 10;
    private static final int ENTRY_HEAP_BYTES = 96;
    private static final int READ_TOGETHER = 32;

    private final ReplicaDisk disk;
    private volatile ReplicaIdentity identity;
    private final AttachmentIndex fetched = new AttachmentIndex();
    private final ArrayDeque<EntryHandle> cached = new ArrayDeque<>();

    /** Releases that must precede the next append. */
    private final ArrayDeque<long[]> garbage = new ArrayDeque<>();

    private long cachedBytes;
    private volatile boolean damaged;
    private final AtomicInteger retentions = new AtomicInteger();

    /** True while a retention keeps attachments that the floor has passed. */
    private boolean overdue;

    // Recovery sets these.
    final AttachmentIndex attachments = new AttachmentIndex();
    final ArrayDeque<EntryHandle> entries = new ArrayDeque<>();
    long identityPosition;
    long votePosition;
    Vote vote = new Vote(0, List.of(), 0);
    long snapshotIndex;
    long[] snapshotRefs = new long[0];

    /** The end of the snapshot, then its parts. */
    long[] snapshotPositions = new long[0];

    long floor;
    long bytesSinceSnapshot;

    /** The commit index, which each entry and vote carries in its header. */
    volatile long committed;

    /** The index of the last entry of a secession, which the identity carries in its header. */
    long secessionEnd;

    /**
     * The state that an election changes.
     *
     * @param candidate the replica that got the vote of this term, if any
     * @param clockOffset the milliseconds by which the group's clock is ahead of this node's
     */
    public record Vote(int term, List<ReplicaId> candidate, long clockOffset) {}

    ReplicaLog(ReplicaDisk disk, ReplicaIdentity identity) {
        this.disk = disk;
        this.identity = identity;
    }

    /** Stores a new, empty replica. */
    public static ReplicaLog create(ReplicaDisk disk, ReplicaIdentity identity) {
        ReplicaLog log = new ReplicaLog(disk, identity);
        log.identityPosition = log.write(RecordHead.IDENTITY, 0, 0, 0, identity.toBytes());
        log.flush();
        return log;
    }

    /** Stores a new replica that begins with a snapshot of the first term, without attachments. */
    public static ReplicaLog create(
            ReplicaDisk disk,
            ReplicaIdentity identity,
            long index,
            byte[] members,
            byte[] snapshot) {
        ReplicaLog log = new ReplicaLog(disk, identity);
        log.saveSnapshot(index, new long[0], members, snapshot);
        log.saveVote(new Vote(1, List.of(), 0));
        // Until the identity follows, these records are garbage.
        log.identityPosition = log.write(RecordHead.IDENTITY, 0, 0, 0, identity.toBytes());
        log.flush();
        return log;
    }

    /** Gives the replica to a group of another name, whose first entries end at an index. */
    public void rename(String group, long end) {
        ReplicaIdentity next =
                new ReplicaIdentity(group, identity.self(), identity.since(), identity.founders());
        long before = identityPosition;
        secessionEnd = end;
        identityPosition = write(RecordHead.IDENTITY, 0, 0, 0, next.toBytes());
        identity = next;
        discard(before);
    }

    /** Returns whether entries are missing that have to follow a {@link #rename}. */
    public boolean isSeceding() {
        return lastIndex() < secessionEnd;
    }

    /** Returns an index up to which the log is known to be committed, on any thread. */
    public long committed() {
        return committed;
    }

    /** Notes the commit index, which reaches the disk with the next entry or vote. */
    public void committed(long index) {
        if (index > committed) {
            committed = index;
        }
    }

    public long lastIndex() {
        return entries.isEmpty() ? snapshotIndex : Math.max(snapshotIndex, entries.getLast().index);
    }

    public ReplicaIdentity identity() {
        return identity;
    }

    public Vote vote() {
        return vote;
    }

    public long snapshotIndex() {
        return snapshotIndex;
    }

    /** Returns the highest index whose entry is gone. */
    public long floor() {
        return floor;
    }

    public long bytesSinceSnapshot() {
        return bytesSinceSnapshot;
    }

    public int attachmentCount() {
        return attachments.size();
    }

    public List<EntryHandle> entries() {
        return List.copyOf(entries);
    }

    public int maxBytes() {
        return disk.maxRecordBytes() - RecordHead.BYTES;
    }

    public boolean isFull() {
        return disk.isFull();
    }

    public long heapBytes() {
        return attachments.heapBytes()
                + fetched.heapBytes()
                + cachedBytes
                + (long) entries.size() * ENTRY_HEAP_BYTES
                + (long) snapshotRefs.length * Long.BYTES;
    }

    public void flush() {
        collect();
        disk.flush();
    }

    public void saveVote(Vote next) {
        long before = votePosition;
        votePosition =
                write(
                        RecordHead.TERM,
                        next.clockOffset,
                        next.term,
                        0,
                        BinaryWriter.record(out -> out.list(next.candidate, ReplicaId::write)));
        vote = next;
        if (before != 0) {
            discard(before);
        }
        flush();
    }

    public void append(long index, int term, EntryHandle entry) {
        EntryContent content = Objects.requireNonNull(entry.content);
        if (index != lastIndex() + 1) {
            throw new IllegalStateException("entry " + index + " does not follow " + lastIndex());
        }
        try {
            for (int i = 0; i < entry.attachments; i++) {
                write(
                        RecordHead.ATTACHMENT,
                        Attachment.ref(index, i),
                        content.attachments().get(i),
                        attachments);
            }
            entry.position =
                    write(
                            RecordHead.ENTRY,
                            index,
                            term,
                            entry.attachments << Byte.SIZE | entry.kind.ordinal(),
                            content.body());
        } catch (RuntimeException | Error e) {
            truncateFrom(index);
            throw e;
        }
        entry.index = index;
        entry.term = term;
        entries.add(entry);
        trimCache(CACHE_BYTES);
        cached.add(entry);
        long size = content.size();
        cachedBytes += size;
        bytesSinceSnapshot += size;
    }

    /** Drops the content of the oldest entries from the heap. */
    public void trimCache(long limit) {
        while (cachedBytes > limit) {
            EntryHandle oldest = cached.remove();
            cachedBytes -= Objects.requireNonNull(oldest.content).size();
            oldest.content = null;
        }
    }

    /** Removes the entries from an index on, the last one first. */
    public void truncateFrom(long index) {
        long from = Math.max(index, snapshotIndex + 1);
        committed = Math.min(committed, from - 1);
        LongStream.Builder dead = LongStream.builder();
        while (!entries.isEmpty() && entries.getLast().index >= from) {
            dead.add(entries.removeLast().position);
        }
        discard(dead.build().toArray());
        discard(attachments.remove(ref -> ref >= Attachment.ref(from, 0)));
    }

    /**
     * Releases the entries up to an index of the snapshot, with the attachments that the snapshot
     * does not need.
     */
    public void raiseFloor(long index) {
        if (index > floor) {
            floor = index;
            LongStream.Builder dead = LongStream.builder();
            while (!entries.isEmpty() && entries.getFirst().index <= index) {
                dead.add(entries.removeFirst().position);
            }
            discard(dead.build().toArray());
            overdue = true;
            releaseAttachments();
            collect();
        }
    }

    /**
     * Keeps all attachments until the result is run, unless the disk is full. Any thread may call
     * it.
     */
    public Runnable retain() {
        retentions.incrementAndGet();
        return retentions::decrementAndGet;
    }

    /**
     * Releases the attachments below the floor that the snapshot does not need, unless they are
     * retained.
     */
    public void releaseAttachments() {
        if (overdue && (retentions.get() == 0 || isFull())) {
            overdue = false;
            discard(attachments.retain(snapshotRefs, Attachment.ref(floor + 1, 0)));
            collect();
        }
    }

    public byte[] body(EntryHandle entry) {
        return entry.content != null ? entry.content.body() : body(entry.position);
    }

    public EntryContent content(EntryHandle entry) {
        if (entry.content != null) {
            return entry.content;
        }
        List<Attachment> all = new ArrayList<>(entry.attachments);
        long first = Attachment.ref(entry.index, 0);
        for (Attachment one : read(LongStream.range(first, first + entry.attachments).toArray())) {
            all.add(Objects.requireNonNull(one, "an attachment above the floor"));
        }
        return new EntryContent(entry.kind, body(entry.position), all);
    }

    @Override
    public Attachment attachment(long ref) {
        long index = ref / Attachment.MAX_PER_ENTRY;
        if (!cached.isEmpty() && cached.getFirst().index <= index) {
            // The newest comes first, since a replaced entry stays in the cache.
            for (Iterator<EntryHandle> all = cached.descendingIterator(); all.hasNext(); ) {
                EntryHandle entry = all.next();
                if (entry.index == index) {
                    return content(entry).attachments().get((int) (ref % Attachment.MAX_PER_ENTRY));
                }
            }
        }
        return Objects.requireNonNull(readAlone(ref), "an attachment that is still needed");
    }

    public byte @Nullable [] summary(long ref) {
        return attachments.summary(ref);
    }

    /** Reads attachments; an element is null if its attachment is gone. */
    public @Nullable Attachment[] read(long[] refs) {
        @Nullable Attachment[] found = readNeighbours(refs);
        for (int i = 0; i < refs.length; i++) {
            if (found[i] == null) {
                found[i] = readAlone(refs[i]);
            }
        }
        return found;
    }

    /** Reads the first attachments, until they have a size or one is gone or damaged. */
    public List<Attachment> readFirst(long[] refs, long limit) {
        List<Attachment> found = new ArrayList<>();
        long bytes = 0;
        for (int from = 0; from < refs.length; from += READ_TOGETHER) {
            for (Attachment near :
                    readNeighbours(
                            Arrays.copyOfRange(
                                    refs, from, Math.min(refs.length, from + READ_TOGETHER)))) {
                Attachment one = near != null ? near : readUnlessDamaged(refs[found.size()]);
                if (one == null) {
                    return found;
                }
                found.add(one);
                bytes += one.size();
                if (bytes >= limit) {
                    return found;
                }
            }
        }
        return found;
    }

    private @Nullable Attachment readUnlessDamaged(long ref) {
        try {
            return readAlone(ref);
        } catch (MpregException e) {
            if (StorageDamage.is(e)) {
                return null;
            }
            throw e;
        }
    }

    /* The disk leaves out large and isolated records. */
    private @Nullable Attachment[] readNeighbours(long[] refs) {
        @Nullable Attachment[] found = new @Nullable Attachment[refs.length];
        if (refs.length > 1) {
            long[] positions = new long[refs.length];
            Arrays.setAll(positions, i -> attachments.position(refs[i]));
            disk.readTogether(positions, (i, record) -> found[i] = RecordHead.attachment(record));
        }
        return found;
    }

    private @Nullable Attachment readAlone(long ref) {
        long position = attachments.position(ref);
        return position == 0 ? null : record(position).map(RecordHead::attachment).orElse(null);
    }

    /**
     * Returns the attachments of another replica's snapshot that are neither committed here nor
     * fetched.
     */
    public long[] missing(long[] refs, long commitIndex) {
        long uncommitted = Attachment.ref(commitIndex + 1, 0);
        long[] missing =
                Arrays.stream(refs)
                        .filter(ref -> ref >= uncommitted && fetched.position(ref) == 0)
                        .toArray();
        if (missing.length > 0 && missing[0] < fetched.last()) {
            // A new leader has an older snapshot than the one that was being fetched.
            dropFetched();
            return missing(refs, commitIndex);
        }
        return missing;
    }

    /** Stores the next of the {@link #missing} attachments. */
    public void addFetched(long ref, Attachment attachment) {
        write(RecordHead.FETCHED, ref, attachment, fetched);
    }

    private void dropFetched() {
        discard(fetched.remove(any -> true));
    }

    /** Stores this replica's own snapshot, whose bytes begin with its machine's image. */
    public void saveSnapshot(long index, long[] refs, byte[] members, byte[] bytes) {
        dropFetched();
        writeSnapshot(index, refs, members, bytes, false);
    }

    /**
     * Replaces the whole log with another replica's snapshot, of which no attachment is {@link
     * #missing}.
     */
    public void installSnapshot(
            long index, long[] refs, byte[] members, byte[] bytes, long commitIndex) {
        if (missing(refs, commitIndex).length > 0) {
            throw new IllegalStateException("snapshot " + index + " is incomplete");
        }
        writeSnapshot(index, refs, members, bytes, true);
        truncateFrom(index + 1);
        long uncommitted = Attachment.ref(commitIndex + 1, 0);
        discard(attachments.remove(ref -> ref >= uncommitted));
        discard(fetched.remove(ref -> ref < uncommitted || ref >= Attachment.ref(index + 1, 0)));
        fetched.moveTo(attachments);
        raiseFloor(index);
    }

    private void writeSnapshot(
            long index, long[] refs, byte[] members, byte[] bytes, boolean received) {
        int partBytes = Math.min(PART_BYTES, maxBytes());
        int parts = (bytes.length + partBytes - 1) / partBytes;
        long[] positions = new long[parts + 1];
        try {
            for (int i = 0; i < parts; i++) {
                positions[i + 1] =
                        write(
                                RecordHead.SNAPSHOT_PART,
                                index,
                                i,
                                0,
                                Arrays.copyOfRange(
                                        bytes,
                                        i * partBytes,
                                        Math.min(bytes.length, (i + 1) * partBytes)));
            }
            positions[0] = write(RecordHead.SNAPSHOT, index, parts, received ? 1 : 0, members);
        } catch (RuntimeException | Error e) {
            discard(Arrays.stream(positions).filter(position -> position != 0).toArray());
            throw e;
        }
        discard(snapshotPositions);
        snapshotPositions = positions;
        snapshotIndex = index;
        snapshotRefs = refs;
        // A large snapshot postpones the next, so that their cost stays a fraction of the log's.
        bytesSinceSnapshot = -8L * bytes.length;
    }

    public byte[] snapshotMembers() {
        return body(snapshotPositions[0]);
    }

    public byte[] snapshotBytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Arrays.stream(snapshotPositions).skip(1).forEach(part -> bytes.writeBytes(body(part)));
        return bytes.toByteArray();
    }

    /** Removes the replica from the disk. Its identity goes first, which makes the rest garbage. */
    public void delete() {
        discard(identityPosition, votePosition);
        discard(snapshotPositions);
        snapshotIndex = 0;
        truncateFrom(0);
        dropFetched();
        flush();
    }

    /** Returns whether a read has met a damaged record. */
    public boolean isDamaged() {
        return damaged;
    }

    /** Keeps late readers off the disk, which is about to be replaced. */
    public void abandon() {
        attachments.remove(any -> true);
    }

    /** Returns the number of stored attachments that a later snapshot does not need. */
    public long obsolete(long[] refs) {
        return attachments.size()
                - Arrays.stream(refs).filter(ref -> attachments.position(ref) != 0).count();
    }

    private Optional<JournalRecord> record(long position) {
        try {
            return disk.read(position);
        } catch (MpregException e) {
            if (StorageDamage.is(e)) {
                damaged = true;
            }
            throw e;
        }
    }

    private byte[] body(long position) {
        return RecordHead.body(record(position).orElseThrow());
    }

    private void write(int type, long ref, Attachment attachment, AttachmentIndex into) {
        collect();
        byte[] header =
                new RecordHead(identity.self().token(), ref, attachment.summaryLength(), 0)
                        .toBytes(attachment.header());
        byte[] summary = Arrays.copyOf(attachment.header(), attachment.summaryLength());
        long position = disk.append(type, header, attachment.body());
        try {
            into.add(ref, position, summary);
        } catch (RuntimeException | Error e) {
            discard(position);
            throw e;
        }
    }

    private long write(int type, long key, int number, int detail, byte[] body) {
        collect();
        RecordHead head = new RecordHead(identity.self().token(), key, number, detail);
        byte[] header =
                switch (type) {
                    case RecordHead.IDENTITY -> head.toBytes(secessionEnd);
                    case RecordHead.TERM, RecordHead.ENTRY ->
                            body.length + Long.BYTES <= maxBytes()
                                    ? head.toBytes(committed)
                                    : head.toBytes(NOTHING);
                    default -> head.toBytes(NOTHING);
                };
        return disk.append(type, header, body);
    }

    private void discard(long... positions) {
        garbage.add(positions);
    }

    private void collect() {
        while (!garbage.isEmpty()) {
            disk.release(garbage.getFirst());
            garbage.removeFirst();
        }
    }
}
