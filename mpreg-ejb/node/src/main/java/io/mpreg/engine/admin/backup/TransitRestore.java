package io.mpreg.engine.admin.backup;

import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.backup.BackupReader;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.queue.backup.QueueBackups;
import io.mpreg.engine.queue.backup.TransitBlock;
import io.mpreg.engine.topic.QueueKind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The part of a restore that sends the messages that were in transit, behind the saved messages of
 * their queues. Creating it changes nothing.
 */
final class TransitRestore {

    final List<String> notes = new ArrayList<>();

    private final Inquiry in;
    private final QueueBackups queues;

    /** For each target in the backup, the step that prepares its queue and returns the name. */
    private final Map<String, Supplier<String>> targets = new HashMap<>();

    private long messages;

    /**
     * Decides where the messages go.
     *
     * @param restored the new name of each restored queue; empty for any other
     * @param all true if the whole backup is restored
     */
    TransitRestore(
            Inquiry in,
            VerifiedBackup backup,
            QueueBackups queues,
            Function<String, Optional<String>> restored,
            boolean all) {
        this.in = in;
        this.queues = queues;
        backup.inTransit.forEach(
                (target, count) -> {
                    Optional<String> name = restored.apply(target);
                    if (name.isPresent()) {
                        add(target, count, name::get, "follow its other messages");
                    } else if (all) {
                        addUnsaved(target, count);
                    }
                });
    }

    private void addUnsaved(String target, long count) {
        if (QueueKind.of(target) == QueueKind.LINK) {
            in.node()
                    .federation()
                    .flatMap(port -> port.successorOf(target))
                    .ifPresentOrElse(
                            link -> add(target, count, link, "go on to that cluster"),
                            () ->
                                    note(
                                            target,
                                            count,
                                            "are left out, because this cluster is not federated, or is their target"));
        } else if (QueueKind.of(target).isReserved()) {
            note(target, count, "are left out, because that persistent name had ended");
        } else {
            in.permissions().authorize(Action.ADMINISTER, target);
            in.permissions().authorize(Action.SEND, target);
            add(
                    target,
                    count,
                    () -> created(target),
                    "go to a queue of that name, which is created if it is missing");
        }
    }

    private String created(String queue) {
        in.client().queues().create(QueueSpec.named(queue));
        return queue;
    }

    private void add(String target, long count, Supplier<String> queue, String fate) {
        targets.put(target, queue);
        messages += count;
        note(target, count, fate);
    }

    private void note(String target, long count, String fate) {
        notes.add(count + " messages that were on their way to '" + target + "' " + fate);
    }

    long messages() {
        return messages;
    }

    /** Passes each block of a file to a writer, with the session of its queue. */
    void run(Path file, BiConsumer<QueueBackups.Session, BackupBlock> writer) throws IOException {
        // Parked messages are first in the file, and last on their way.
        for (boolean parked : List.of(false, true)) {
            try (InputStream stream = Files.newInputStream(file)) {
                BackupReader reader = new BackupReader(stream);
                reader.next();
                for (BackupBlock block = reader.next();
                        block.kind() == BackupBlock.Kind.TRANSIT; ) {
                    TransitBlock first = TransitBlock.of(block);
                    Supplier<String> queue = targets.get(first.target());
                    if (queue == null || first.parked() != parked) {
                        block = reader.next();
                        continue;
                    }
                    try (QueueBackups.Session session =
                            queues.forward(in.caller(), queue.get(), block)) {
                        for (; first.hasSourceOf(block); block = reader.next()) {
                            writer.accept(session, block);
                        }
                    }
                }
            }
        }
    }
}
