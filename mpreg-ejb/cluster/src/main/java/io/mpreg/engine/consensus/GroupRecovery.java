package io.mpreg.engine.consensus;

import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.consensus.GroupDirectory.Mark;
import io.mpreg.engine.consensus.raft.ConsensusProtocol;
import io.mpreg.engine.consensus.raft.RaftReplica;
import io.mpreg.engine.consensus.spi.LogEnd;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Nothing;
import java.lang.System.Logger;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Continues a group that has lost its majority from its best surviving replica. The group gets a
 * new id, so that the lost replicas form a group of their own if they return, and overwrite
 * nothing. A replica that has diverged from its group gets a new id in the same way.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class GroupRecovery {
    private static final Logger LOG = System.getLogger(GroupRecovery.class.getName());

    /**
     * The start of the id of a diverged replica's group. No slot has it, so it gets no new queue.
     */
    private static final String IMPORT = "import-";

    private record Secession(String group, String successor) {}

    private static final MemberQuestion<String, LogEnd> SURVEY =
            ConsensusProtocol.question(
                    FrameType.REPLICA_SURVEY,
                    BodyCodec.of(FieldTypes.TEXT),
                    BodyCodec.of(LogEnd.class));
    private static final MemberQuestion<Secession, Nothing> SECEDE =
            ConsensusProtocol.question(
                    FrameType.REPLICA_SECEDE, BodyCodec.of(Secession.class), BodyCodec.NOTHING);

    private final Questions questions;
    private final GroupDirectory directory;
    private final HostedReplicas replicas;
    private final LongSupplier tokens;
    private CompletableFuture<?> separation = CompletableFuture.completedFuture(true);

    GroupRecovery(
            Questions questions,
            GroupDirectory directory,
            HostedReplicas replicas,
            LongSupplier tokens) {
        this.questions = questions;
        this.directory = directory;
        this.replicas = replicas;
        this.tokens = tokens;
    }

    /**
     * Returns the member whose replica has the latest log; empty if no member has one. It blocks.
     */
    public Optional<Member> best(String group) {
        Map<Member, LogEnd> ends = new LinkedHashMap<>();
        for (Member holder : directory.holders(group)) {
            ends.put(holder, end(holder, group));
        }
        return ends.entrySet().stream()
                .max(Map.Entry.comparingByValue(LogEnd.ORDER))
                .map(Map.Entry::getKey);
    }

    /** Returns the end of a member's log of a group. It blocks. */
    public LogEnd end(Member holder, String group) {
        return questions.await(questions.ask(holder, SURVEY, group));
    }

    /** Returns a new id for the continuation of a group, from which {@link #origin} finds it. */
    public String successorOf(String group) {
        return ConsensusGroups.groupId(
                        group.substring(0, group.lastIndexOf('-') + 1), tokens.getAsLong())
                + tag(group);
    }

    private static String tag(String group) {
        return Sha256.hex(group.getBytes(StandardCharsets.UTF_8)).substring(0, 8);
    }

    /**
     * Returns the group that still has the replicas for a successor which has none; for any other
     * group, itself.
     */
    public String origin(String group) {
        return !directory.holders(group).isEmpty()
                ? group
                : directory.all().stream()
                        .filter(known -> known.leader().isEmpty())
                        .map(known -> known.status().id())
                        .filter(id -> group.endsWith(tag(id)))
                        .findFirst()
                        .orElse(group);
    }

    /** Makes a member's replica of a group the first of its successor. It blocks. */
    public void continueAt(Member survivor, String group, String successor) {
        questions.await(questions.ask(survivor, SECEDE, new Secession(group, successor)));
    }

    /**
     * Gives each diverged replica here a group of its own. That group is the home of no queue, so
     * its leader merges them all into their homes.
     */
    synchronized void separateDiverged() {
        if (!separation.isDone()) {
            return;
        }
        for (RaftReplica replica : replicas.all()) {
            if (replica.hasDiverged()) {
                String group = replica.identity().group();
                String successor = IMPORT + successorOf(group);
                separation =
                        replicas.separate(replica, successor)
                                .thenRun(
                                        () ->
                                                LOG.log(
                                                        Logger.Level.WARNING,
                                                        "the leader of replica group {0} contradicts the log on this node, as after a start of most nodes from old copies. This replica goes on as group {1}, and its messages are imported; consumed ones may be delivered again",
                                                        group,
                                                        successor));
            }
        }
    }

    /**
     * Does the same for the replica of a group that a recovery has replaced, if it may have more
     * than that has kept.
     */
    public void importIfAhead(String group, LogEnd kept) {
        replicas.of(group).ifPresent(replica -> importIfAhead(replica, group, kept));
    }

    private void importIfAhead(RaftReplica replica, String group, LogEnd kept) {
        var unused =
                replica.end()
                        .thenAccept(
                                own -> {
                                    if (LogEnd.ORDER.compare(own, kept) > 0) {
                                        LOG.log(
                                                Logger.Level.WARNING,
                                                "a recovery has gone on without the latest entries of replica group {0}, which this node has. Their messages and workflows are imported; consumed messages may be delivered again",
                                                group);
                                        var unusedImport =
                                                replicas.separate(
                                                        replica, IMPORT + successorOf(group));
                                    }
                                });
    }

    /**
     * Deletes the replicas of such groups once they are empty. The leader announces that while all
     * are present, and goes last.
     *
     * @param empty tells whether this node leads a group that has no queue, and is the home of none
     */
    void dissolveImported(Predicate<String> empty) {
        for (String group : replicas.groups()) {
            if (!group.startsWith(IMPORT)) {
                continue;
            }
            if (empty.test(group)
                    && directory
                            .find(group)
                            .map(directory::behind)
                            .equals(Optional.of(List.of()))) {
                directory.mark(Mark.IMPORTED, group, true);
            }
            if (directory.isDissolved(group)) {
                var unused = replicas.discard(group);
            }
        }
    }

    /** Answers the members from now on. */
    void serve() {
        questions.answerLater(SURVEY, (from, group) -> survey(group));
        questions.answerLater(
                SECEDE,
                (from, order) ->
                        replicas.secede(order.group, order.successor)
                                .thenApply(done -> Nothing.VALUE));
    }

    private CompletableFuture<LogEnd> survey(String group) {
        return replicas.of(group)
                .map(RaftReplica::end)
                .orElseGet(() -> CompletableFuture.completedFuture(new LogEnd(0, 0)));
    }
}
