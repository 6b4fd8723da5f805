package io.mpreg.engine.admin.backup;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.counter.CounterInfo;
import io.mpreg.engine.admin.inquiry.AuditLog;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.backup.BackupWriter;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.definitions.NodeDefinitions;
import io.mpreg.engine.definitions.spi.DefinitionsFile;
import io.mpreg.engine.definitions.spi.Section;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.backup.QueueBackups;
import io.mpreg.engine.queue.backup.QueueHead;
import io.mpreg.engine.queue.backup.SavedMessage;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.text.LogText;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One backup: its checks when it is created, and then its blocks, one queue after the other. Used
 * by one thread.
 */
final class BackupRun {
    private final Inquiry in;
    private final QueueBackups queues;
    private final Step<MemberSurvey> surveys;
    private final QueueChoice choice;
    private final List<String> names;
    private final Map<String, Optional<String>> owners = new HashMap<>();
    private final Set<String> leftOut = new TreeSet<>();
    private final Set<String> silent = new TreeSet<>();
    private final Set<String> missing = new TreeSet<>();
    private final Clock clock;
    private final TransitBackup transit;
    private final Map<String, Map<String, Long>> moves = new HashMap<>();
    private final Row report;

    /** Makes the checks, so that most failures precede the first byte. */
    BackupRun(Inquiry in, QueueBackups queues, Step<MemberSurvey> surveys, Clock clock) {
        this.in = in;
        this.queues = queues;
        this.surveys = surveys;
        this.clock = clock;
        this.choice =
                new QueueChoice(
                        in.text("queue").isEmpty()
                                ? List.of()
                                : List.of(in.text("queue").split(",", -1)));
        this.names = new ArrayList<>(choice.among(queues.names()));
        for (String queue : names) {
            in.permissions().authorizeSaving(queue);
            owners.put(queue, queues.onlyOwner(queue));
        }
        MemberAnswers<MemberSurvey> all = settled();
        if (in.given().flag("partial")) {
            skipUnavailable(all);
        }
        for (String queue : names) {
            owners.getOrDefault(queue, Optional.empty())
                    .filter(node -> !all.byNode().containsKey(node))
                    .ifPresent(
                            node -> {
                                throw unavailable(
                                        queue,
                                        "its owner, node '"
                                                + node
                                                + "', is away or does not answer");
                            });
        }
        all.stream().forEach(member -> leftOut.addAll(member.leftOut()));
        this.transit = new TransitBackup(in, queues, all);
        all.byNode().forEach((node, member) -> moves.put(node, member.moves()));
        silent.addAll(silent(all));
        silent.forEach(
                node ->
                        leftOut.add(
                                "whatever only node '" + node + "' has, which does not answer"));
        this.report =
                new Row()
                        .with("backup", in.node().monitor().trackingId(MpregSystem.QUEUE))
                        .with("cluster", in.node().info().cluster())
                        .with("version", in.node().info().version())
                        .with("createdAt", clock.instant());
    }

    private void skipUnavailable(MemberAnswers<MemberSurvey> all) {
        missing.addAll(in.node().queues().ownership().ownerless());
        owners.forEach(
                (queue, owner) ->
                        owner.filter(node -> !all.byNode().containsKey(node))
                                .ifPresent(node -> missing.add(queue)));
        missing.retainAll(owners.keySet());
        names.removeAll(missing);
        missing.forEach(queue -> leftOut.add("queue '" + queue + "', which no node serves now"));
    }

    private List<String> silent(MemberAnswers<MemberSurvey> all) {
        return Stream.concat(all.silent().stream(), in.node().missingMembers().stream()).toList();
    }

    /** Asks the members until none has a part of a queue apart from its home. */
    private MemberAnswers<MemberSurvey> settled() {
        for (long since = clock.nanos(); ; queues.pause()) {
            MemberAnswers<MemberSurvey> all = surveys.everywhere(in);
            Optional<String> split =
                    all.stream()
                            .flatMap(member -> member.stranded().stream())
                            .filter(owners::containsKey)
                            .findAny();
            if (split.isEmpty()) {
                return all;
            }
            if (clock.nanos() - since > queues.patience().toNanos()) {
                throw unavailable(
                        split.get(), "it is on two nodes, which are moving or merging it");
            }
        }
    }

    private static MpregException unavailable(String queue, String reason) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "queue '"
                        + queue
                        + "' cannot be backed up now: "
                        + reason
                        + "; try again, or choose other queues",
                Map.of("queue", queue));
    }

    /** Writes the file. A failure is its last block, and is thrown too. */
    void writeTo(OutputStream stream, Runnable admission) throws IOException {
        BackupWriter out = new BackupWriter(stream);
        String outcome = "failed: the client has gone";
        try {
            admission.run();
            outcome = "ok, " + write(out) + " messages";
        } catch (MpregException e) {
            outcome = e.code().id() + " " + e.getMessage();
            out.write(
                    BackupBlock.json(
                            BackupBlock.Kind.FAILURE,
                            Map.of(
                                    "code",
                                    e.code().id(),
                                    "message",
                                    String.valueOf(e.getMessage()))));
            stream.flush();
            throw new IOException("the backup broke off: " + LogText.of(outcome));
        } finally {
            AuditLog.write(in.caller(), "endBackup", Map.of("backup", text("backup")), outcome);
        }
    }

    private String text(String field) {
        return String.valueOf(report.get(field));
    }

    private long write(BackupWriter out) throws IOException {
        out.write(new BackupBlock(BackupBlock.Kind.START, names.size(), Json.write(report)));
        long inTransit = transit.write(out, target -> choice.isAll() || owners.containsKey(target));
        // Before the queues, so that the message of a workflow that ends meanwhile is not missed.
        int workflows = choice.isAll() ? writeWorkflows(out) : 0;
        List<Row> saved = new ArrayList<>();
        for (String queue : names) {
            Optional<QueueBackups.Session> snapshot = open(queue);
            if (snapshot.isEmpty()) {
                leftOut.add("queue '" + queue + "', which was deleted during the backup");
                continue;
            }
            try (QueueBackups.Session session = snapshot.get()) {
                saved.add(copy(queue, session, out));
            }
        }
        if (names.size() > 1) {
            surveys.everywhere(in).byNode().forEach(this::checkNoMoves);
        }
        // They come last, so that no counter is behind a value in a saved message.
        List<CounterInfo> counters = choice.isAll() ? in.node().locks().allCounters() : List.of();
        if (choice.isAll()) {
            Map<String, String> values = new TreeMap<>();
            for (CounterInfo counter : counters) {
                in.permissions().authorizeUnlessDenied(Action.COUNT, counter.counter());
                values.put(counter.counter(), Long.toString(counter.value()));
            }
            Row state =
                    new Row().with("counters", values).with("fence", in.node().locks().lastFence());
            SavedRights rights = SavedRights.read(in, leftOut::add);
            // Earlier releases skip an unknown field, but no unknown block.
            out.write(
                    BackupBlock.json(
                            BackupBlock.Kind.COUNTERS,
                            rights.equals(SavedRights.NONE)
                                    ? state
                                    : state.with("rights", SavedRights.FORM.json(rights))));
            out.write(new BackupBlock(BackupBlock.Kind.DEFINITIONS, 0, definitions()));
        }
        long messages =
                inTransit
                        + saved.stream()
                                .mapToLong(queue -> Fields.of(queue).whole("messages"))
                                .sum();
        if (workflows > 0) {
            report.with("workflows", workflows);
        }
        Row end = missing.isEmpty() ? report : report.with("missing", List.copyOf(missing));
        out.write(
                BackupBlock.json(
                        BackupBlock.Kind.END,
                        end.with("messages", messages)
                                .with("counters", counters.size())
                                .with("queues", saved)
                                .with("leftOut", List.copyOf(leftOut))));
        return messages;
    }

    private int writeWorkflows(BackupWriter out) throws IOException {
        Set<String> nodes =
                moves.keySet().stream()
                        .filter(in.node().rpc().backups()::saves)
                        .collect(Collectors.toSet());
        nodes.forEach(
                node ->
                        leftOut.removeIf(
                                line ->
                                        line.contains(
                                                MemberSurvey.WORKFLOWS
                                                        + " on node '"
                                                        + node
                                                        + "'")));
        return new WorkflowBlocks(in, out).write(nodes, leftOut);
    }

    private byte[] definitions() {
        Set<Section> sections = EnumSet.complementOf(EnumSet.of(Section.QUEUES));
        DefinitionsFile all =
                DefinitionsFile.read(new NodeDefinitions(in.node(), Caller.NODE).export(sections));
        byte[] visible = new NodeDefinitions(in.node(), in.caller()).export(sections);
        DefinitionsFile saved = DefinitionsFile.read(visible);
        sections.stream()
                .filter(section -> !saved.names(section).containsAll(all.names(section)))
                .forEach(
                        section ->
                                leftOut.add(
                                        "the " + section.key() + " that this user may not see"));
        return visible;
    }

    private void checkNoMoves(String node, MemberSurvey member) {
        Map<String, Long> before = moves.getOrDefault(node, Map.of());
        member.moves()
                .forEach(
                        (queue, step) -> {
                            if (owners.containsKey(queue) && !step.equals(before.get(queue))) {
                                throw MpregException.of(
                                        ErrorCode.CONFLICT,
                                        "messages of queue '"
                                                + queue
                                                + "' went to another queue during the backup, so it may have them twice or not at all; repeat it after that move or redrive",
                                        Map.of("queue", queue));
                            }
                        });
    }

    /* A hand-over that broke off leaves a part of the queue at its former owner. */
    private Optional<QueueBackups.Session> open(String queue) {
        while (true) {
            Optional<QueueBackups.Session> snapshot = queues.open(in.caller(), queue);
            Optional<String> owner = queues.onlyOwner(queue);
            if (snapshot.isEmpty() || owner.equals(owners.put(queue, owner))) {
                return snapshot;
            }
            snapshot.get().close();
            if (!silent.containsAll(silent(settled()))) {
                throw unavailable(
                        queue,
                        "it has moved, and a node that may have a part of it does not answer");
            }
        }
    }

    private Row copy(String queue, QueueBackups.Session session, BackupWriter out)
            throws IOException {
        out.write(session.head());
        long messages = 0;
        BackupBlock block;
        do {
            try {
                block = session.read();
            } catch (MpregException e) {
                throw MpregException.of(
                        e.code() == ErrorCode.NOT_FOUND ? ErrorCode.UNAVAILABLE : e.code(),
                        "queue '" + queue + "' could not be read to its end: " + e.getMessage(),
                        e.details(),
                        e);
            }
            if (block.kind() == BackupBlock.Kind.MESSAGES
                    && !in.permissions().reads(Action.BROWSE, queue)) {
                authorizeEach(queue, block);
            }
            out.write(
                    block.kind() == BackupBlock.Kind.QUEUE_END
                            ? SavedDeclarations.addTo(
                                    block, in, QueueHead.of(session.head().body()))
                            : block);
            messages += block.kind() == BackupBlock.Kind.MESSAGES ? block.count() : 0;
        } while (block.kind() != BackupBlock.Kind.QUEUE_END);
        long lost = block.fields().whole("lost");
        if (lost > 0) {
            leftOut.add(
                    lost
                            + " messages of stream '"
                            + queue
                            + "', which are damaged, or which its retention has removed during the backup");
        }
        long held = QueueHead.of(session.head().body()).held();
        if (held > 0) {
            leftOut.add(
                    "the outcome of "
                            + held
                            + " acknowledgements that transactions held in queue '"
                            + queue
                            + "'; their messages are saved as waiting ones");
        }
        return new Row().with("queue", queue).with("messages", messages);
    }

    private void authorizeEach(String queue, BackupBlock messages) {
        in.permissions().authorizeSaving(queue);
        for (SavedMessage one : SavedMessage.all(messages.body())) {
            in.permissions().authorizeSaving(queue, one.message().content().topic().orElse(queue));
        }
    }
}
