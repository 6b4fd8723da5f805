package io.mpreg.engine.consensus.log;

import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.journal.spi.IntactRecords;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.wire.bin.BinaryReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The intact entries of a replica in a store that was set aside.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class DamagedLog {

    private record Found(long position, long sequence, RecordHead head) {
        Found later(Found other) {
            return sequence > other.sequence ? this : other;
        }
    }

    private final IntactRecords records;
    private final long token;
    private final Map<Long, Found> entries = new TreeMap<>();
    private final Map<Long, Found> attachments = new HashMap<>();
    private final List<LogOutline.Run> snapshotEnds = new ArrayList<>();
    private String group = "";
    private long snapshot;

    private DamagedLog(IntactRecords records, long token) {
        this.records = records;
        this.token = token;
    }

    /** Reads the replicas of a store. It blocks. */
    public static List<DamagedLog> read(IntactRecords records) {
        Map<Long, DamagedLog> logs = new TreeMap<>();
        records.replay(
                record -> {
                    RecordHead head = RecordHead.read(record.header().duplicate());
                    logs.computeIfAbsent(head.token(), token -> new DamagedLog(records, token))
                            .add(record, head);
                });
        // The attachments of snapshots may be millions, so they are not kept.
        records.replay(
                record -> {
                    RecordHead head = RecordHead.read(record.header().duplicate());
                    DamagedLog log = logs.get(head.token());
                    if (record.type() == RecordHead.ATTACHMENT
                            && log != null
                            && log.entries.containsKey(head.key() / Attachment.MAX_PER_ENTRY)) {
                        keep(log.attachments, record, head);
                    }
                });
        return List.copyOf(logs.values());
    }

    private void add(JournalRecord record, RecordHead head) {
        switch (record.type()) {
            case RecordHead.IDENTITY -> group = ReplicaIdentity.of(RecordHead.body(record)).group();
            case RecordHead.SNAPSHOT_PART -> snapshot = Math.max(snapshot, head.key());
            // The members of a snapshot begin with the term of its last entry.
            case RecordHead.SNAPSHOT ->
                    snapshotEnds.add(
                            new LogOutline.Run(
                                    head.key(),
                                    head.key(),
                                    (int) BinaryReader.record(RecordHead.body(record)).number()));
            case RecordHead.ENTRY -> keep(entries, record, head);
            default -> {}
        }
    }

    private static void keep(Map<Long, Found> byKey, JournalRecord record, RecordHead head) {
        byKey.merge(
                head.key(), new Found(record.position(), record.sequence(), head), Found::later);
    }

    public String group() {
        return group;
    }

    public long token() {
        return token;
    }

    public LogOutline outline() {
        List<LogOutline.Run> runs = new ArrayList<>(snapshotEnds);
        runs.addAll(
                LogOutline.runs(
                        entries.values().stream()
                                .map(found -> EntryHandle.stored(found.head, found.position))
                                .toList()));
        return new LogOutline(token, snapshot, runs);
    }

    /** Reads an entry; empty if any part of it is lost. It blocks. */
    public Optional<EntryContent> entry(long index) {
        Found found = entries.get(index);
        if (found == null) {
            return Optional.empty();
        }
        EntryHandle entry = EntryHandle.stored(found.head, found.position);
        List<Attachment> intact =
                IntStream.range(0, entry.attachments)
                        .mapToObj(ordinal -> attachments.get(Attachment.ref(index, ordinal)))
                        .filter(Objects::nonNull)
                        .flatMap(one -> records.read(one.position).stream())
                        .map(RecordHead::attachment)
                        .toList();
        return records.read(found.position)
                .filter(any -> intact.size() == entry.attachments)
                .map(record -> new EntryContent(entry.kind, RecordHead.body(record), intact));
    }
}
