package io.mpreg.engine.queue.backup;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.cluster.directory.QueueLocation;
import io.mpreg.engine.queue.host.QueueEditor;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's way to copy any queue of its cluster into blocks, and to restore one from them. The work
 * runs at the queue's owner, which checks the caller's permissions.
 *
 * <p><b>Threads.</b> Thread-safe. The methods block.
 */
public final class QueueBackups {

    /** The name of a backup in permission rules. */
    public static final String CREATE = "backup.create";

    /** The name of a restore in permission rules. */
    public static final String RESTORE = "backup.restore";

    /** The ways in which a queue takes its backup. */
    public enum Way {
        /** It does not exist yet. */
        CREATE,
        /** It is empty. */
        FILL,
        /** It has a part of this backup, from a restore that broke off. */
        CONTINUE,
        /** It keeps its messages, and gets those that it lacks. */
        MERGE
    }

    private final QueueHomes homes;
    private final QueueContext shared;
    private final Questions questions;
    private final Optional<Cluster> cluster;
    private final Gate gate;
    private final BackupSessions sessions;

    /** Answers other members from now on. */
    public QueueBackups(QueueHomes homes, Optional<Cluster> cluster, String node, Gate gate) {
        this.homes = homes;
        this.shared = homes.served().shared();
        this.cluster = cluster;
        this.gate = gate;
        this.questions = Questions.of(cluster, node);
        Executor workers = cluster.<Executor>map(Cluster::workers).orElse(shared.workers);
        this.sessions = new BackupSessions(homes, gate, workers);
        questions.answerLater(BackupStep.QUESTION, workers, sessions::answer);
    }

    /** Gives up the snapshots that nobody reads any more. Called now and then. */
    public void tidy() {
        sessions.tidy(member -> cluster.filter(one -> !one.members().contains(member)).isPresent());
    }

    /**
     * Returns the queues of the cluster that belong into a backup, sorted; throws if this node may
     * not know all.
     */
    public List<String> names() {
        if (cluster.filter(one -> !one.standing().isCurrent()).isPresent()) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "this node is not current, so it may not know all queues; try again, or use another node");
        }
        return homes.names().filter(name -> QueueKind.of(name).isSaved()).sorted().toList();
    }

    /**
     * Returns the id of the node that has a queue; empty if none has, or the queue has replicas.
     */
    public Optional<String> onlyOwner(String queue) {
        return homes.locate(queue)
                .map(at -> at.replicated() ? "" : at.node())
                .or(
                        () ->
                                Optional.ofNullable(homes.servedHere(queue))
                                        .map(any -> questions.self().node()))
                .filter(node -> !node.isEmpty());
    }

    /** Returns the number of messages in each queue of this node that no backup has. */
    public Map<String, Long> unsaved() {
        Map<String, Long> all = new TreeMap<>();
        homes.served()
                .all()
                .filter(
                        queue ->
                                !QueueKind.of(queue.name()).isSaved()
                                        && TransitKind.of(queue.name()).isEmpty())
                .forEach(
                        queue ->
                                all.put(
                                        queue.name(),
                                        queue.load()
                                                + queue.recordDepth()
                                                + queue.gauges().dead()));
        all.values().removeIf(count -> count == 0);
        return all;
    }

    /**
     * Returns the queues of which this node has a part that is still to be merged into its home.
     */
    public List<String> stranded() {
        return homes.served()
                .all()
                .filter(
                        queue ->
                                QueueKind.of(queue.name()).isSaved()
                                        && homes.servedHere(queue.name()) != queue)
                .map(LiveQueue::name)
                .toList();
    }

    /** Returns the queues of this node's own store that have messages in transit. */
    public List<String> ownInTransit() {
        return homes.served().own().all().stream()
                .filter(
                        queue ->
                                TransitKind.of(queue.name()).isPresent()
                                        && queue.load() + queue.gauges().dead() > 0)
                .map(LiveQueue::name)
                .toList();
    }

    /** Returns the replicated queues for messages in transit. */
    public List<String> replicatedInTransit() {
        return homes.names()
                .filter(name -> TransitKind.of(name).isPresent() && homes.nodeLocal(name) == null)
                .toList();
    }

    /**
     * Takes the snapshot of a queue that only one node knows; empty if it does not exist any more.
     */
    public Optional<Session> openOn(String node, Caller caller, String queue) {
        Member member =
                node.equals(questions.self().node())
                        ? questions.self()
                        : cluster.stream()
                                .flatMap(one -> one.members().stream())
                                .filter(one -> one.node().equals(node))
                                .findAny()
                                .orElseThrow(
                                        () ->
                                                MpregException.of(
                                                        ErrorCode.UNAVAILABLE,
                                                        "node '"
                                                                + node
                                                                + "' has left with the messages of '"
                                                                + queue
                                                                + "'; try again"));
        return ask(member, step(BackupStep.Verb.OPEN, caller, queue, 0, false, BackupStep.NONE));
    }

    /** Begins to send messages that were in transit to their queue; the block is their first. */
    public Session forward(Caller caller, String queue, BackupBlock first) {
        BackupStep step = step(BackupStep.Verb.FORWARD, caller, queue, 0, false, first);
        return (homes.nodeLocal(queue) == null ? atOwner(step) : ask(questions.self(), step))
                .orElseThrow(() -> MpregRequestException.notFound("queue", queue));
    }

    private Optional<Session> ask(Member owner, BackupStep step) {
        return questions
                .await(questions.ask(owner, BackupStep.QUESTION, step))
                .map(first -> new Session(owner, step, first));
    }

    /** Returns a reading of this node's moves between queues. */
    public Map<String, Long> moves() {
        return shared.moves.reading();
    }

    /** Returns the limit of a queue's dead letters. */
    public int maxDeadLetters() {
        return shared.settings.dropsDeadLetters()
                ? shared.settings.maxDeadLetters()
                : Integer.MAX_VALUE;
    }

    /** Returns the bytes of this node's memory budget that are free. */
    public long freeMemory() {
        return shared.memory.limit() - shared.memory.used();
    }

    /** Returns the time by this node's clock, in milliseconds since 1970. */
    public long millis() {
        return shared.millis();
    }

    /** Takes the snapshot of a queue; empty if the queue does not exist any more. */
    public Optional<Session> open(Caller caller, String queue) {
        return atOwner(step(BackupStep.Verb.OPEN, caller, queue, 0, false, BackupStep.NONE));
    }

    /**
     * Returns how a queue would take a backup, or throws its refusal. It changes nothing.
     *
     * @param series the number of the backup and its queue
     * @param queue the name to restore under
     */
    public Way check(Caller caller, String queue, QueueHead head, long series, boolean merge) {
        QueueArguments.check(queue);
        BackupStep step = step(BackupStep.Verb.CHECK, caller, queue, series, merge, block(head));
        Permissions by = gate.permissions(caller);
        BackupSessions.authorize(by, step);
        Stream.concat(
                        head.definition().bindings().stream().map(QueueBinding::patterns),
                        head.definition().subscription().stream().map(QueueSubscription::patterns))
                .flatMap(List::stream)
                .map(TopicPattern::of)
                .forEach(by::authorizeSubscription);
        return atOwner(step)
                .map(session -> Way.valueOf(session.first.fields().text("way")))
                .orElse(Way.CREATE);
    }

    /**
     * Returns the number of replicas that a queue gets in this cluster: its own, or as many as fit.
     */
    public int replicas(QueueHead head) {
        int nodes =
                cluster.map(one -> one.standing().quorum().places(one.members().size())).orElse(1);
        return Math.min(head.definition().settings().replicas(), nodes - (nodes + 1) % 2);
    }

    /** Creates a queue if it is missing, pauses it, and begins to restore it. */
    public Session begin(Caller caller, String queue, QueueHead head, long series, boolean merge) {
        StoredQueue saved = head.definition();
        homes.createAs(
                saved.subscription()
                        .map(name -> StoredQueue.fresh(queue, name, replicas(head)))
                        .orElseGet(
                                () ->
                                        StoredQueue.fresh(
                                                queue,
                                                saved.settings().withReplicas(replicas(head)),
                                                saved.owner()))
                        .withOwnRetries(saved.ownRetries()));
        return atOwner(step(BackupStep.Verb.BEGIN, caller, queue, series, merge, block(head)))
                .orElseThrow(() -> MpregRequestException.notFound("queue", queue));
    }

    /** Gives a restored queue its bindings. */
    public void bind(String queue, QueueHead head) {
        QueueEditor editor =
                homes.editor(queue)
                        .orElseThrow(() -> MpregRequestException.notFound("queue", queue));
        for (QueueBinding saved : head.definition().bindings()) {
            QueueBinding binding =
                    new QueueBinding(
                                    queue,
                                    saved.patterns(),
                                    saved.priority(),
                                    saved.weight(),
                                    saved.enabled())
                            .selector(saved.selector().orElse(""))
                            .all(saved.all());
            editor.bind(saved.guarantee().map(binding::guarantee).orElse(binding));
        }
    }

    /** Ends the restore of a queue, and lets it deliver unless it was paused. */
    public void resume(Caller caller, String queue, QueueHead head, long series) {
        if (atOwner(step(BackupStep.Verb.RESUME, caller, queue, series, false, block(head)))
                .isEmpty()) {
            throw MpregRequestException.notFound("queue", queue);
        }
    }

    /** Waits for a moment. */
    public void pause() {
        questions.await(shared.workers.pause(Scheduler.POLL));
    }

    /** Returns the time for which a request waits for a queue that moves. */
    public Duration patience() {
        return shared.settings.owners().ownerWait().plus(shared.settings.owners().handOverTime());
    }

    private static BackupBlock block(QueueHead head) {
        return new BackupBlock(BackupBlock.Kind.QUEUE, 0, head.toBytes());
    }

    private BackupStep step(
            BackupStep.Verb verb,
            Caller caller,
            String queue,
            long series,
            boolean merge,
            BackupBlock block) {
        return new BackupStep(verb, caller, queue, shared.random.nextLong(), series, merge, block);
    }

    /*
     * Finds the queue's owner and opens a session there. The session's state is on that member, so
     * all later steps go to it, even if the queue moves.
     */
    private Optional<Session> atOwner(BackupStep step) {
        for (long since = shared.now(); ; pause()) {
            Optional<QueueLocation> at = homes.locate(step.queue());
            if (at.map(one -> one.state() == QueueLocation.State.ABSENT)
                    .orElseGet(() -> homes.servedHere(step.queue()) == null)) {
                return Optional.empty();
            }
            Member owner = at.isEmpty() ? questions.self() : at.get().owner();
            Optional<Session> session = owner == null ? Optional.empty() : ask(owner, step);
            if (session.isPresent()) {
                return session;
            }
            if (at.isPresent()
                    && at.get().isOverdue(shared.now() - since, shared.settings.owners())) {
                throw at.get().refusal(step.queue(), false);
            }
        }
    }

    static MpregException moved(String queue) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "queue '" + queue + "' has moved to another node or was deleted meanwhile",
                Map.of("queue", queue));
    }

    /** A snapshot that is being read, or a queue that is being restored. Used by one thread. */
    public final class Session implements AutoCloseable {
        private final Member owner;
        private final BackupStep opening;
        private final BackupBlock first;
        private @Nullable CompletableFuture<Optional<BackupBlock>> ahead;

        private Session(Member owner, BackupStep opening, BackupBlock first) {
            this.owner = owner;
            this.opening = opening;
            this.first = first;
        }

        /** Returns the first block of a snapshot. */
        public BackupBlock head() {
            return first;
        }

        /**
         * Returns the next block of a snapshot. Another member reads the one after it meanwhile.
         */
        public BackupBlock read() {
            BackupBlock block =
                    await(ahead != null ? ahead : ask(BackupStep.Verb.READ, BackupStep.NONE));
            ahead =
                    block.kind() == BackupBlock.Kind.QUEUE_END || owner.equals(questions.self())
                            ? null
                            : ask(BackupStep.Verb.READ, BackupStep.NONE);
            return block;
        }

        /**
         * Restores the next block, up to the queue's end, and returns the number of messages that
         * the queue lacked.
         */
        public int write(BackupBlock block) {
            return await(
                            ask(
                                    block.kind() == BackupBlock.Kind.QUEUE_END
                                            ? BackupStep.Verb.END
                                            : BackupStep.Verb.WRITE,
                                    block))
                    .count();
        }

        private CompletableFuture<Optional<BackupBlock>> ask(
                BackupStep.Verb verb, BackupBlock block) {
            return questions.ask(owner, BackupStep.QUESTION, opening.then(verb, block));
        }

        private BackupBlock await(CompletableFuture<Optional<BackupBlock>> answer) {
            return questions.await(answer).orElseThrow(() -> moved(opening.queue()));
        }

        /** Ends the session. An owner that does not learn of it ends it after a while. */
        @Override
        public void close() {
            var unused = ask(BackupStep.Verb.CLOSE, BackupStep.NONE);
        }
    }
}
