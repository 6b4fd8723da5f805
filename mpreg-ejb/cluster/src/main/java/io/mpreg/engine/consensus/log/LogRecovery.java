package io.mpreg.engine.consensus.log;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.consensus.spi.ReplicaId;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.consensus.spi.UnknownFormat;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.wire.bin.BinaryReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Rebuilds the logs of a node's replicas from its disk, and releases the records that a crash has
 * left over.
 */
public final class LogRecovery {
    private static final byte[] NOTHING = new byte[0];

    private final ReplicaDisk disk;

    /** The records of one replica, in the order of writing. */
    private final List<Found> records;

    private static final class Found {
        final int type;
        final long sequence;
        final long position;
        final RecordHead head;
        final int size;
        final byte[] summary;
        final long index;
        boolean needed;

        Found(JournalRecord record) {
            ByteBuffer header = record.header().duplicate();
            type = record.type();
            if (type < RecordHead.IDENTITY || type > RecordHead.SNAPSHOT) {
                throw UnknownFormat.of("record type", type);
            }
            sequence = record.sequence();
            position = record.position();
            size = header.remaining() + record.body().remaining();
            head = RecordHead.read(header);
            summary = isAttachment() ? RecordHead.copy(header, head.number()) : NOTHING;
            index = isAttachment() ? 0 : RecordHead.index(header);
        }

        boolean isAttachment() {
            return type == RecordHead.ATTACHMENT || type == RecordHead.FETCHED;
        }

        long keep() {
            needed = true;
            return position;
        }
    }

    private LogRecovery(ReplicaDisk disk, List<Found> records) {
        this.disk = disk;
        this.records = records;
    }

    /** Opens a disk and returns its replicas. */
    public static List<ReplicaLog> open(ReplicaDisk disk) {
        Map<Long, List<Found>> byReplica = new TreeMap<>();
        disk.open(
                record -> {
                    Found found = new Found(record);
                    byReplica
                            .computeIfAbsent(found.head.token(), token -> new ArrayList<>())
                            .add(found);
                });
        List<ReplicaLog> logs = new ArrayList<>();
        for (List<Found> records : byReplica.values()) {
            records.sort(Comparator.comparingLong(found -> found.sequence));
            LogRecovery recovery = new LogRecovery(disk, records);
            recovery.last(RecordHead.IDENTITY).map(recovery::rebuild).ifPresent(logs::add);
            disk.release(
                    records.stream()
                            .filter(found -> !found.needed)
                            .mapToLong(found -> found.position)
                            .toArray());
        }
        return logs;
    }

    private ReplicaLog rebuild(Found identity) {
        ReplicaLog log = new ReplicaLog(disk, ReplicaIdentity.of(body(identity)));
        log.identityPosition = identity.keep();
        log.secessionEnd = identity.index;
        last(RecordHead.TERM)
                .ifPresent(
                        vote -> {
                            log.votePosition = vote.keep();
                            log.committed(vote.index);
                            log.vote =
                                    new ReplicaLog.Vote(
                                            vote.head.number(),
                                            BinaryReader.record(body(vote)).list(ReplicaId::read),
                                            vote.head.key());
                        });
        Optional<Found> snapshot = last(RecordHead.SNAPSHOT);
        snapshot.ifPresent(end -> snapshot(log, end));
        // A received snapshot replaces all entries that were written before it.
        long replaced =
                snapshot.filter(end -> end.head.detail() == 1).map(end -> end.sequence).orElse(0L);
        all(RecordHead.ENTRY)
                .filter(entry -> entry.sequence > replaced && entry.head.key() > log.snapshotIndex)
                .forEach(entry -> entry(log, entry));
        attachments(log);
        log.committed = Math.min(Math.max(log.committed, log.snapshotIndex), log.lastIndex());
        return log;
    }

    private void snapshot(ReplicaLog log, Found end) {
        log.snapshotIndex = end.head.key();
        log.floor = log.snapshotIndex;
        log.snapshotPositions =
                Stream.concat(
                                Stream.of(end),
                                all(RecordHead.SNAPSHOT_PART)
                                        .filter(part -> part.head.key() == end.head.key()))
                        .mapToLong(Found::keep)
                        .toArray();
        check(log, log.snapshotPositions.length == end.head.number() + 1, "a part of its snapshot");
        log.snapshotRefs = MachineImage.read(BinaryReader.record(log.snapshotBytes())).refs();
    }

    private static void entry(ReplicaLog log, Found found) {
        check(log, found.head.key() == log.snapshotIndex + log.entries.size() + 1, "a log entry");
        log.entries.add(EntryHandle.stored(found.head, found.keep()));
        log.bytesSinceSnapshot += found.size;
        log.committed(found.index);
    }

    private void attachments(ReplicaLog log) {
        long logged = Attachment.ref(log.snapshotIndex + 1, 0);
        long[] wanted =
                LongStream.concat(
                                Arrays.stream(log.snapshotRefs),
                                log.entries.stream()
                                        .flatMapToLong(
                                                entry ->
                                                        LongStream.range(
                                                                Attachment.ref(entry.index, 0),
                                                                Attachment.ref(
                                                                        entry.index,
                                                                        entry.attachments))))
                        .toArray();
        // A fetched attachment is committed, so it goes before one of a replaced entry.
        List<Found> candidates =
                records.stream()
                        .filter(
                                found ->
                                        found.type == RecordHead.ATTACHMENT
                                                || (found.isAttachment()
                                                        && found.head.key() < logged))
                        .sorted(
                                Comparator.<Found>comparingLong(found -> found.head.key())
                                        .thenComparing(found -> found.type != RecordHead.FETCHED))
                        .toList();
        int next = 0;
        for (Found found : candidates) {
            if (next < wanted.length && found.head.key() == wanted[next]) {
                log.attachments.add(wanted[next++], found.keep(), found.summary);
                log.bytesSinceSnapshot += found.head.key() < logged ? 0 : found.size;
            }
        }
        check(log, next == wanted.length, "a message");
    }

    private static void check(ReplicaLog log, boolean present, String what) {
        if (!present) {
            throw MpregException.of(
                    ErrorCode.STORAGE_CORRUPT,
                    "the replica of group " + log.identity().group() + " lacks " + what);
        }
    }

    private Stream<Found> all(int type) {
        return records.stream().filter(found -> found.type == type);
    }

    private Optional<Found> last(int type) {
        return all(type).reduce((first, second) -> second);
    }

    private byte[] body(Found found) {
        return RecordHead.body(disk.read(found.position).orElseThrow());
    }
}
