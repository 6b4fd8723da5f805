package io.mpreg.engine.rpc.remote;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.queue.QueueLeaders;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.rpc.durable.CallDraft;
import io.mpreg.engine.rpc.durable.CallQueue;
import io.mpreg.engine.rpc.durable.CallStore;
import io.mpreg.engine.rpc.durable.KeptCalls;
import io.mpreg.engine.rpc.peer.MoveStep;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.rpc.spi.SavedRequest;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.rpc.ResultForm;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * The way from any node to the {@link CallKeeper}. Every question names its request, so it can be
 * repeated while the leader changes.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
public final class ReplicatedCalls implements CallStore {
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofMillis(100);

    /**
     * The longest wait for the result of a request that has moved. Its caller has a timer of its
     * own.
     */
    public static final Duration MOVED_WAIT = Duration.ofDays(1);

    /** A request in its stored format, and the number of replicas for its queues. */
    @SuppressWarnings("ArrayRecordComponent") // It is neither copied nor compared.
    private record Submission(int replicas, byte[] call) {}

    private static final MemberQuestion<Submission, Nothing> STORE =
            MemberQuestion.of(
                            FrameType.REPLICATED_CALL_STORE,
                            BodyCodec.<Submission>binary(
                                    (one, out) -> out.octet(one.replicas).sized(one.call),
                                    in -> new Submission(in.octet(), in.sized())),
                            BodyCodec.NOTHING)
                    .in(Lane.CALLS)
                    .within(PATIENCE);

    private static final MemberQuestion<MoveStep, MoveStep.Answer> MOVE =
            moveQuestion(FrameType.REPLICATED_CALL_MOVE);

    private static final MemberQuestion<SavedRequest.Query, SavedRequest.Page> SAVE =
            saveQuestion(FrameType.REPLICATED_CALLS_SAVE);

    private final Cluster cluster;
    private final QueueLeaders leaders;
    private final KeptCalls kept;
    private final RpcHost host;

    private final Executor storing;
    private final CallKeeper keeper;

    private final Set<Asking<?, ?>> open = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    public ReplicatedCalls(
            Cluster cluster, QueueLeaders leaders, KeptCalls kept, ClientContext own) {
        this.cluster = cluster;
        this.leaders = leaders;
        this.kept = kept;
        host = kept.services().host();

        // Serial, to keep the order of submissions; their senders' memory bounds it.
        storing = cluster.workers().loop();
        keeper = new CallKeeper(cluster, leaders, kept.services());
        cluster.questions().answerLater(STORE, (from, submission) -> store(submission));
        cluster.questions()
                .answerLater(
                        RequestQuery.REPLICATED,
                        new QueryAnswers(kept.services().requests(), () -> keeper.calls(1), own));
        cluster.questions().answer(SAVE, query -> keeper.calls(1).saved(query));
        kept.storeIn(this, () -> replicas() > 1, keeper::millis);
        cluster.questions()
                .answerLater(
                        MOVE,
                        (from, step) ->
                                CompletableFuture.completedFuture(step)
                                        .thenComposeAsync(
                                                one ->
                                                        keeper.calls(Math.max(3, replicas()))
                                                                .take(one, from.node(), true),
                                                storing));
    }

    public static MemberQuestion<MoveStep, MoveStep.Answer> moveQuestion(FrameType type) {
        return MemberQuestion.of(
                        type,
                        BodyCodec.binary(MoveStep::write, MoveStep::read),
                        BodyCodec.of(FieldTypes.TEXT)
                                .convert(MoveStep.Answer::valueOf, MoveStep.Answer::name))
                .in(Lane.BULK)
                .within(PATIENCE);
    }

    /**
     * Returns whether the nodes' own requests move here. They stay while a node is absent, because
     * this store may then lack a leader.
     */
    public boolean takesAll() {
        return leaders.isAuto(CallQueue.OWN)
                && replicas() > 1
                && cluster.standing().away().isEmpty();
    }

    public CompletableFuture<MoveStep.Answer> send(MoveStep step) {
        return cluster.questions().ask(keeperNode(), MOVE, step);
    }

    public CompletableFuture<RpcResult> awaitResult(String id, ClientContext caller) {
        return result(id, caller, MOVED_WAIT, MOVED_WAIT);
    }

    /* The first member creates the queues. */
    private Member keeperNode() {
        return leaders.leader(CallQueue.REPLICATED).orElse(cluster.members().get(0));
    }

    /* A node that loses its cluster must not go back to its own disk, where a repeated request would run again. */
    public int replicas() {
        int configured = leaders.configuredReplicas(CallQueue.OWN);
        return leaders.isAuto(CallQueue.OWN) && leaders.isReplicated(CallQueue.REPLICATED)
                ? 3
                : configured;
    }

    /**
     * Returns whether this node's new requests go here for good. Until the queue exists, {@code
     * auto} follows the size of the view.
     */
    public boolean isInUse() {
        return leaders.isReplicated(CallQueue.REPLICATED) && replicas() > 1;
    }

    /** Sets the registry that tells of recoveries without a majority. */
    public void follow(Registry notes) {
        keeper.follow(notes);
    }

    private CompletableFuture<Nothing> store(Submission submission) {
        return CompletableFuture.completedFuture(submission)
                .thenComposeAsync(
                        one -> keeper.calls(one.replicas).submit(kept.draft(one.call)), storing)
                .thenApply(id -> Nothing.VALUE);
    }

    @Override
    public CompletableFuture<String> submit(CallDraft draft) {
        return submitWhile(draft, () -> true).thenApply(stored -> draft.id());
    }

    /**
     * Stores a request, but makes each try only while a condition holds. Yields false if it has
     * ceased to hold; an earlier try may have stored the request all the same.
     */
    public CompletableFuture<Boolean> submitWhile(CallDraft draft, BooleanSupplier wanted) {
        byte[] call = draft.bytes();
        MemoryAccount memory = host.requestMemory();
        if (!memory.reserve(call.length)) {
            throw host.memory().refusal("workflow '" + draft.id() + "'");
        }
        return askWhile(STORE, new Submission(Math.max(3, replicas()), call), wanted)
                .whenComplete((stored, failure) -> memory.release(call.length))
                .thenApply(Optional::isPresent);
    }

    @Override
    public CompletableFuture<RpcResult> execute(CallDraft draft) {
        return submit(draft).thenCompose(id -> resultOf(draft));
    }

    /** Yields the result of a stored request within its timeout. */
    public CompletableFuture<RpcResult> resultOf(CallDraft draft) {
        return result(draft.id(), draft.caller(), draft.timeout(), draft.patience());
    }

    private CompletableFuture<RpcResult> result(
            String id, ClientContext caller, Duration timeout, Duration patience) {
        RequestQuery query = new RequestQuery(RequestQuery.Kind.AWAIT, id, caller);
        return ask(RequestQuery.REPLICATED.within(patience), query)
                .handle(
                        (answer, failure) -> {
                            if (failure == null) {
                                return new ResultForm(caller.codec()).result(answer);
                            }
                            throw isPassing(failure) && !closed
                                    ? CallDraft.late(id, timeout, "")
                                    : OpenRequest.failure(failure);
                        });
    }

    /** Yields the keeper's answer; an empty one if the cluster has no replicated requests. */
    public CompletableFuture<Fields> query(RequestQuery query) {
        return query(RequestQuery.REPLICATED.within(PATIENCE), query);
    }

    /**
     * Yields the keeper's page of workflows as {@link #query} does; empty if it does not answer.
     */
    public CompletableFuture<Optional<Fields>> page(RequestQuery query) {
        return query(RequestQuery.REPLICATED.in(Lane.BULK), query)
                .handle((answer, failure) -> Optional.ofNullable(answer));
    }

    private CompletableFuture<Fields> query(
            MemberQuestion<RequestQuery, Fields> question, RequestQuery query) {
        return leaders.isReplicated(CallQueue.REPLICATED)
                ? ask(question, query)
                : CompletableFuture.completedFuture(new Fields(Map.of()));
    }

    private <Q, A> CompletableFuture<A> ask(MemberQuestion<Q, A> question, Q request) {
        return askWhile(question, request, () -> true).thenApply(Optional::orElseThrow);
    }

    private <Q, A> CompletableFuture<Optional<A>> askWhile(
            MemberQuestion<Q, A> question, Q request, BooleanSupplier wanted) {
        Asking<Q, A> asking = new Asking<>(question, request, wanted);
        open.add(asking);
        Timers.Timer timer = host.platform().timers().schedule(question.timeout(), asking::giveUp);
        var unused =
                asking.answer.whenComplete(
                        (answer, failure) -> {
                            timer.cancel();
                            open.remove(asking);
                        });
        asking.run();
        return asking.answer;
    }

    private static boolean isPassing(Throwable failure) {
        ErrorCode code = OpenRequest.failure(failure).code();
        return code == ErrorCode.UNAVAILABLE || code == ErrorCode.TIMED_OUT;
    }

    /** A question that is repeated until a keeper answers it, or the answer is no longer wanted. */
    private final class Asking<Q, A> implements Runnable {
        final CompletableFuture<Optional<A>> answer = new CompletableFuture<>();
        private final MemberQuestion<Q, A> question;
        private final Q request;
        private final BooleanSupplier wanted;
        private volatile String obstacle = "the leader does not answer";

        Asking(MemberQuestion<Q, A> question, Q request, BooleanSupplier wanted) {
            this.wanted = wanted;
            this.question = question;
            this.request = request;
        }

        @Override
        public void run() {
            if (closed) {
                answer.completeExceptionally(OpenRequests.stopping());
            } else if (!wanted.getAsBoolean()) {
                answer.complete(Optional.empty());
            }
            if (answer.isDone()) {
                return;
            }
            var unused =
                    cluster.questions()
                            .ask(keeperNode(), question, request)
                            .thenApply(given -> answer.complete(Optional.of(given)))
                            .exceptionally(this::failed);
        }

        private boolean failed(Throwable failure) {
            if (!isPassing(failure)) {
                return answer.completeExceptionally(OpenRequest.failure(failure));
            }
            obstacle = String.valueOf(OpenRequest.failure(failure).getMessage());
            host.platform().timers().schedule(PAUSE, this);
            return false;
        }

        void giveUp() {
            answer.completeExceptionally(
                    MpregException.of(
                            ErrorCode.UNAVAILABLE,
                            "queue '"
                                    + CallQueue.REPLICATED
                                    + "' needs a majority of its nodes; try again under the same id ("
                                    + obstacle
                                    + ")"));
        }
    }

    public void close() {
        closed = true;
        keeper.close();
        open.forEach(asking -> asking.answer.completeExceptionally(OpenRequests.stopping()));
    }

    public static MemberQuestion<SavedRequest.Query, SavedRequest.Page> saveQuestion(
            FrameType type) {
        return MemberQuestion.of(type, SavedRequest.Query.class, SavedRequest.Page.class)
                .in(Lane.BULK)
                .within(PATIENCE);
    }

    public CompletableFuture<SavedRequest.Page> saved(SavedRequest.Query query) {
        return ask(SAVE, query);
    }

    /** Sends a step that may be repeated, and waits for a leader. */
    public CompletableFuture<MoveStep.Answer> sendPatiently(MoveStep step) {
        return ask(MOVE, step);
    }

    /** Returns the node that is asked for the replicated requests, if there are any. */
    public Optional<Member> host() {
        return Optional.of(keeperNode()).filter(any -> leaders.isReplicated(CallQueue.REPLICATED));
    }
}
