package io.mpreg.engine.admin.backup;

import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.backup.BackupWriter;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.queue.backup.QueueBackups;
import io.mpreg.engine.queue.backup.TransitBlock;
import io.mpreg.engine.queue.backup.TransitKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The part of a backup with the confirmed messages that have not reached their queue or cluster. It
 * precedes the queues: a message leaves its place only when the next has it, so the backup finds it
 * in one or both. Used by one thread.
 */
final class TransitBackup {

    private final Inquiry in;
    private final QueueBackups queues;
    private final List<Source> sources = new ArrayList<>();

    /** A queue with messages in transit. It has no node if it is replicated. */
    private record Source(String queue, Optional<String> node) {}

    TransitBackup(Inquiry in, QueueBackups queues, MemberAnswers<MemberSurvey> members) {
        this.in = in;
        this.queues = queues;
        members.byNode()
                .forEach(
                        (node, member) ->
                                member.inTransit()
                                        .forEach(
                                                queue ->
                                                        sources.add(
                                                                new Source(
                                                                        queue,
                                                                        Optional.of(node)))));
        queues.replicatedInTransit()
                .forEach(queue -> sources.add(new Source(queue, Optional.empty())));
        sources.sort(Comparator.comparing(source -> TransitKind.of(source.queue).orElseThrow()));
    }

    /** Writes the messages for some targets, and returns their number. */
    long write(BackupWriter out, Predicate<String> targets) throws IOException {
        long messages = 0;
        for (int number = 0; number < sources.size(); number++) {
            Source source = sources.get(number);
            Optional<QueueBackups.Session> snapshot =
                    source.node.isPresent()
                            ? queues.openOn(source.node.get(), in.caller(), source.queue)
                            : queues.open(in.caller(), source.queue);
            if (snapshot.isPresent()) {
                try (QueueBackups.Session session = snapshot.get()) {
                    messages += copy(number, session, out, targets);
                }
            }
        }
        return messages;
    }

    private long copy(
            int source, QueueBackups.Session session, BackupWriter out, Predicate<String> targets)
            throws IOException {
        long messages = 0;
        for (BackupBlock read = session.read();
                read.kind() == BackupBlock.Kind.MESSAGES;
                read = session.read()) {
            TransitBlock block = TransitBlock.from(source, sources.get(source).queue, read);
            if (!block.isSaved() || !targets.test(block.target())) {
                break;
            }
            in.permissions().authorizeRead(Action.BROWSE, block.target());
            out.write(block.toBlock());
            messages += block.sends().size();
        }
        return messages;
    }
}
