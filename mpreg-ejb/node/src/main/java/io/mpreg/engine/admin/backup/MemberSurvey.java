package io.mpreg.engine.admin.backup;

import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.queue.backup.QueueBackups;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.topic.QueueKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One member's facts for a backup or a restore.
 *
 * @param leftOut a sentence for each thing that it has and no backup holds
 * @param stranded the queues of which it has a part that is still to be merged into their home
 * @param inTransit the queues of its own store whose messages are on their way to others
 * @param moves a number for each queue that changes when it moves messages to another
 * @param freeDisk the bytes that its journals may still take
 * @param freeMemory the free bytes of its memory budget
 * @param maxRecord the size limit of a stored message
 */
record MemberSurvey(
        List<String> leftOut,
        List<String> stranded,
        List<String> inTransit,
        Map<String, Long> moves,
        long freeDisk,
        long freeMemory,
        int maxRecord,
        int maxDeadLetters) {
    static final String WORKFLOWS = "durable calls and workflows";

    static MemberSurvey of(Inquiry in, QueueBackups queues, NodeSettings settings) {
        List<String> leftOut = new ArrayList<>();
        String node = " on node '" + in.nodeId() + "'";
        queues.unsaved()
                .forEach(
                        (queue, count) ->
                                leftOut.add(
                                        count
                                                + " "
                                                + describe(queue)
                                                + node
                                                + " (queue '"
                                                + queue
                                                + "')"));
        long prepared = in.node().preparedTransactions();
        if (prepared > 0) {
            leftOut.add("the messages of " + prepared + " prepared transactions" + node);
        }
        long free = usable(settings.data());
        if (settings.journal().maxBytes() > 0) {
            free =
                    Math.min(
                            free,
                            settings.journal().maxBytes()
                                    - in.node().storage().map(JournalStatus::liveBytes).orElse(0L));
        }
        return new MemberSurvey(
                leftOut,
                queues.stranded(),
                queues.ownInTransit(),
                queues.moves(),
                free,
                queues.freeMemory(),
                settings.journal().maxRecordBytes(),
                queues.maxDeadLetters());
    }

    /** Returns the free bytes of the file system on which a folder is, or will be. */
    static long usable(Path folder) {
        Path parent = folder.toAbsolutePath().getParent();
        return Files.exists(folder) || parent == null
                ? folder.toFile().getUsableSpace()
                : usable(parent);
    }

    private static String describe(String queue) {
        return switch (QueueKind.of(queue)) {
            case PARKED -> "messages for a temporary queue, or for the node itself";
            case WORKFLOWS -> WORKFLOWS;
            case ARRIVED_IDS -> "records of the messages that have arrived from other clusters";
            case AWAITED_EVENTS -> "events that workflows wait for";
            case TEMPORARY -> "messages of a temporary queue";
            default -> "messages of the node itself";
        };
    }
}
