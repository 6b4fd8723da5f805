package io.mpreg.engine.admin.backup;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.definitions.NodeDefinitions;
import io.mpreg.engine.definitions.spi.DefinitionsFile;
import io.mpreg.engine.definitions.spi.Section;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.queue.backup.QueueBackups;
import io.mpreg.engine.queue.backup.QueueHead;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.text.LogText;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The steps of a restore, of which every check has passed. Making it changes nothing. Immutable.
 */
final class RestorePlan {
    /** The heap that a queue books for a waiting message. */
    private static final int MESSAGE_BYTES = 160;

    /** The bytes by which a journal's record may exceed that of the backup. */
    private static final int RECORD_OVERHEAD = 64;

    final Map<String, Target> targets = new LinkedHashMap<>();
    final TransitRestore transit;
    final boolean merge;
    final boolean all;
    final Optional<DefinitionsFile> definitions;
    final List<String> notes = new ArrayList<>();

    /** A queue of the backup with the name that it gets. */
    record Target(
            String name,
            VerifiedBackup.SavedQueue saved,
            long series,
            QueueBackups.Way way,
            int replicas) {}

    RestorePlan(
            Inquiry in,
            VerifiedBackup backup,
            QueueBackups queues,
            MemberAnswers<MemberSurvey> members) {
        QueueChoice choice =
                new QueueChoice(in.given().has("queues") ? in.given().texts("queues") : List.of());
        this.merge = in.given().flag("merge");
        this.all = choice.isAll();
        if (all && backup.needsStages) {
            in.node().rpc().backups().requireStages();
        }
        List<String> chosen = choice.among(List.copyOf(backup.queues.keySet()));
        Map<String, String> renamed = in.given().object("rename").texts();
        renamed.forEach((from, to) -> checkRename(in, chosen, from, to));
        Set<String> taken = new HashSet<>();
        for (String queue : chosen) {
            String name = renamed.getOrDefault(queue, queue);
            if (!taken.add(name)) {
                throw MpregRequestException.field(
                        "rename", "two queues would have the name '" + LogText.of(name) + "'");
            }
            VerifiedBackup.SavedQueue saved = Objects.requireNonNull(backup.queues.get(queue));
            long series = backup.series(queue);
            Target target =
                    new Target(
                            name,
                            saved,
                            series,
                            queues.check(in.caller(), name, saved.head(), series, merge),
                            queues.replicas(saved.head()));
            targets.put(queue, target);
            note(target);
            noteRetention(in, target, queues.millis());
        }
        this.transit =
                new TransitRestore(
                        in,
                        backup,
                        queues,
                        queue -> Optional.ofNullable(targets.get(queue)).map(Target::name),
                        all);
        notes.addAll(transit.notes);
        if (all) {
            backup.counters.forEach(
                    counter -> in.permissions().authorize(Action.COUNT, counter.counter()));
        }
        this.definitions = backup.definitions.filter(any -> all).map(file -> check(in, file));
        if (all) {
            notes.addAll(backup.rights.plan(in));
        }
        if (all && backup.openWorkflows > 0) {
            notes.add(
                    backup.openWorkflows
                            + " open workflows go on, unless the cluster knows their ids; they repeat the steps that have run since the backup");
        }
        if (backup.rights.schedules().isEmpty()
                && definitions.filter(file -> !file.schedules().isEmpty()).isPresent()) {
            notes.add(
                    "the backup has no authors, so its schedules send with the rights of this user; have their authors create them anew");
        }
        members.byNode()
                .forEach(
                        (node, member) ->
                                checkRoom(in, queues, node, member, members.byNode().size()));
    }

    private static void checkRename(Inquiry in, List<String> chosen, String from, String to) {
        if (!chosen.contains(from)) {
            throw MpregRequestException.field(
                    "rename", "'" + LogText.of(from) + "' is not among the queues to restore");
        }
        if (QueueKind.of(from).isReserved() || QueueKind.of(to).isReserved()) {
            throw MpregRequestException.field("rename", "names below mpreg. cannot change");
        }
        // The new name must not show messages that a rule hides under the old one.
        in.permissions().authorizeRead(Action.BROWSE, from);
    }

    private DefinitionsFile check(Inquiry in, DefinitionsFile file) {
        Set<Section> wanted = EnumSet.complementOf(EnumSet.of(Section.QUEUES));
        if (in.node().federation().isEmpty()
                && wanted.remove(Section.FEDERATION_RULES)
                && !file.names(Section.FEDERATION_RULES).isEmpty()) {
            notes.add("the federation rules are left out, because this cluster is not federated");
        }
        DefinitionsFile rest = file.only(wanted);
        new NodeDefinitions(in.node(), in.caller())
                .plan(rest)
                .changes()
                .forEach(change -> notes.add("definitions: " + change.text()));
        return rest;
    }

    private void note(Target target) {
        QueueHead head = target.saved.head();
        if (target.way == QueueBackups.Way.CREATE
                && target.replicas < head.definition().settings().replicas()) {
            notes.add(
                    "queue '"
                            + target.name
                            + "' had "
                            + head.definition().settings().replicas()
                            + " replicas, and gets "
                            + target.replicas);
        }
        if (target.way == QueueBackups.Way.FILL || target.way == QueueBackups.Way.MERGE) {
            notes.add("queue '" + target.name + "' exists, and keeps its settings");
        }
        if (target.way == QueueBackups.Way.MERGE && head.definition().settings().isStream()) {
            notes.add(
                    "the messages of stream '"
                            + target.name
                            + "' get new offsets, and its groups keep their present places");
        }
    }

    private void noteRetention(Inquiry in, Target target, long now) {
        if (target.saved.oldest() == Long.MAX_VALUE) {
            return;
        }
        QueueSettings settings =
                in.client()
                        .queues()
                        .info(target.name)
                        .map(QueueInfo::settings)
                        .orElse(target.saved.head().definition().settings());
        if (settings.retainTime()
                .filter(time -> now - target.saved.oldest() > time.toMillis())
                .isPresent()) {
            notes.add(
                    "stream '"
                            + target.name
                            + "' has messages that its retention removes at once; to keep them, first create it with a longer retainMs");
        }
    }

    private void checkRoom(
            Inquiry in, QueueBackups queues, String node, MemberSurvey member, int nodes) {
        long disk = 0;
        long memory = 0;
        for (Target target : targets.values()) {
            VerifiedBackup.SavedQueue saved = target.saved;
            Optional<String> owner =
                    target.way != QueueBackups.Way.CREATE
                            ? queues.onlyOwner(target.name)
                            : Optional.of(in.nodeId()).filter(any -> target.replicas == 1);
            if (owner.filter(one -> !one.equals(node)).isPresent()) {
                continue;
            }
            if (saved.largest() > member.maxRecord()) {
                throw MpregException.of(
                        ErrorCode.PAYLOAD_TOO_LARGE,
                        "queue '"
                                + target.name
                                + "' has a message of "
                                + saved.largest()
                                + " bytes, and node '"
                                + node
                                + "' stores "
                                + member.maxRecord()
                                + "; raise mpreg.journal.segment-size");
            }
            if (saved.dead() > member.maxDeadLetters()) {
                throw MpregLimitException.of(
                        "queue '"
                                + target.name
                                + "' has "
                                + saved.dead()
                                + " dead letters, and node '"
                                + node
                                + "' keeps "
                                + member.maxDeadLetters()
                                + "; raise mpreg.queue.max-dead-letters",
                        member.maxDeadLetters());
            }
            // An unknown part is there already, and the journal refuses the rest if it does not
            // fit.
            double share =
                    target.way == QueueBackups.Way.CONTINUE
                            ? 0
                            : owner.isPresent()
                                    ? 1
                                    : Math.min(1, Math.max(3.0, target.replicas) / nodes);
            disk += (long) (share * (saved.bytes() + saved.messages() * RECORD_OVERHEAD));
            memory += (long) (share * saved.waiting() * MESSAGE_BYTES);
        }
        if (disk > member.freeDisk()) {
            throw MpregException.of(
                    ErrorCode.STORAGE_FULL,
                    "the restore needs about "
                            + disk
                            + " bytes on node '"
                            + node
                            + "', whose disk or mpreg.journal.max-bytes leaves "
                            + Math.max(0, member.freeDisk())
                            + "; make room, or restore fewer queues",
                    Map.of("node", node));
        }
        if (memory > 0 && memory > member.freeMemory()) {
            throw MpregLimitException.of(
                    "the restored messages need about "
                            + memory
                            + " bytes of memory on node '"
                            + node
                            + "'; raise mpreg.node.memory, or restore fewer queues",
                    member.freeMemory());
        }
    }

    long messages() {
        return transit.messages()
                + targets.values().stream().mapToLong(target -> target.saved.messages()).sum();
    }

    List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        targets.forEach(
                (queue, target) ->
                        rows.add(
                                new Row()
                                        .with("queue", target.name)
                                        .with("from", queue)
                                        .with("way", target.way)
                                        .with("messages", target.saved.messages())));
        return rows;
    }
}
