package io.mpreg.engine.admin.backup;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.counter.CounterInfo;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.backup.BackupReader;
import io.mpreg.engine.definitions.spi.DefinitionsFile;
import io.mpreg.engine.queue.backup.QueueHead;
import io.mpreg.engine.queue.backup.SavedMessage;
import io.mpreg.engine.queue.backup.TransitBlock;
import io.mpreg.engine.rpc.RequestBackups;
import io.mpreg.engine.rpc.spi.SavedRequest;
import io.mpreg.engine.topic.QueueKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The table of contents of a backup of which every block has been read and understood. Immutable
 * once it is built.
 */
final class VerifiedBackup {
    final Map<String, SavedQueue> queues = new LinkedHashMap<>();
    final List<CounterInfo> counters = new ArrayList<>();

    /** The number of messages in transit, by their target. */
    final Map<String, Long> inTransit = new TreeMap<>();

    final Row report;

    /** The last fence of the locks; negative if the backup has none. */
    long fence = -1;

    long openWorkflows;

    /** Whether a node of 0.5.0 could not run one of them. */
    boolean needsStages;

    Optional<DefinitionsFile> definitions = Optional.empty();
    SavedRights rights = SavedRights.NONE;

    /**
     * A queue of the backup.
     *
     * @param waiting its messages that cost heap, which those of a stream do not
     * @param largest the size of its largest message
     * @param oldest the time of a stream's first message, in milliseconds since 1970
     */
    record SavedQueue(
            QueueHead head,
            long messages,
            long waiting,
            long dead,
            long bytes,
            int largest,
            long oldest) {}

    /** Reads a backup to its end, or throws its fault. */
    VerifiedBackup(BackupReader in) throws IOException {
        try {
            BackupBlock block = expect(in, in.next(), BackupBlock.Kind.START);
            for (block = in.next(); block.kind() == BackupBlock.Kind.TRANSIT; block = in.next()) {
                TransitBlock transit = TransitBlock.of(block);
                if (!transit.isSaved()) {
                    throw in.damaged("it has messages for a queue of a node itself");
                }
                inTransit.merge(transit.target(), (long) transit.sends().size(), Long::sum);
            }
            for (; block.kind() != BackupBlock.Kind.END; block = in.next()) {
                switch (block.kind()) {
                    case COUNTERS -> {
                        for (SavedRequest saved : WorkflowBlocks.read(block)) {
                            RequestBackups.verify(saved);
                            openWorkflows += saved.ended() ? 0 : 1;
                            needsStages |= RequestBackups.needsStages(saved);
                        }
                        block.fields()
                                .object("counters")
                                .texts()
                                .forEach(
                                        (name, value) ->
                                                counters.add(
                                                        new CounterInfo(
                                                                name, Long.parseLong(value))));
                        fence = block.fields().whole("fence");
                        rights = SavedRights.FORM.read(block.fields().object("rights"));
                    }
                    case DEFINITIONS ->
                            definitions = Optional.of(DefinitionsFile.read(block.body()));
                    default ->
                            queue(
                                    in,
                                    QueueHead.of(expect(in, block, BackupBlock.Kind.QUEUE).body()));
                }
            }
            report = Row.of(block.fields().fields()).with("checksum", in.checksum());
            if (block.fields().whole("messages")
                    != queues.values().stream().mapToLong(SavedQueue::messages).sum()
                            + inTransit.values().stream().mapToLong(Long::longValue).sum()) {
                throw in.damaged("its messages are not as many as its end says");
            }
        } catch (MpregException e) {
            throw e.details().containsKey("backup") ? e : unreadable(e);
        } catch (RuntimeException e) {
            throw unreadable(e);
        }
    }

    /* The checksums are right, so the bytes are as their writer meant them. */
    private static MpregException unreadable(RuntimeException cause) {
        return MpregException.of(
                ErrorCode.STORAGE_CORRUPT,
                "the backup has a record that this release cannot read; restore it with the release that wrote it, or a later one",
                Map.of(RestResponse.STATUS_DETAIL, 400, "backup", "newer"),
                cause);
    }

    private static BackupBlock expect(BackupReader in, BackupBlock block, BackupBlock.Kind kind) {
        if (block.kind() != kind) {
            throw in.damaged("its blocks are out of order");
        }
        return block;
    }

    private void queue(BackupReader in, QueueHead head) throws IOException {
        long begin = in.position();
        long messages = 0;
        long waiting = 0;
        long dead = 0;
        int largest = 0;
        long oldest = Long.MAX_VALUE;
        BackupBlock block;
        for (block = in.next(); block.kind() != BackupBlock.Kind.QUEUE_END; block = in.next()) {
            if (block.kind() == BackupBlock.Kind.KEYS) {
                SavedMessage.marks(block.body());
                continue;
            }
            for (SavedMessage one :
                    SavedMessage.all(expect(in, block, BackupBlock.Kind.MESSAGES).body())) {
                if (one.isRetained() && !head.definition().settings().isStream()) {
                    throw in.damaged("a message of an ordinary queue has an offset");
                }
                messages++;
                oldest =
                        one.isRetained() ? Math.min(oldest, one.message().head().sentAt()) : oldest;
                waiting += one.isRetained() ? 0 : 1;
                dead += one.copies().dead().size();
                largest = Math.max(largest, one.message().content().size());
            }
        }
        SavedDeclarations.read(block);
        QueueHead whole =
                new QueueHead(
                        head.definition(),
                        head.millis(),
                        head.expected(),
                        head.held(),
                        block.fields().whole("first"),
                        head.next(),
                        head.cursors());
        String name = head.definition().name();
        if (!QueueKind.of(name).isSaved()
                || queues.put(
                                name,
                                new SavedQueue(
                                        whole,
                                        messages,
                                        waiting,
                                        dead,
                                        in.position() - begin,
                                        largest,
                                        oldest))
                        != null) {
            throw in.damaged("it has a queue twice, or one of a node itself");
        }
    }

    /** Returns the number by which a queue recognises the restores of one queue of this backup. */
    long series(String queue) {
        return UUID.nameUUIDFromBytes(
                        (report.get("backup") + "/" + queue).getBytes(StandardCharsets.UTF_8))
                .getLeastSignificantBits();
    }
}
