package io.mpreg.engine.rpc.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.RequestHandler;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.queue.QueueLeaders;
import io.mpreg.engine.rpc.durable.CallDraft;
import io.mpreg.engine.rpc.durable.CallQueues;
import io.mpreg.engine.rpc.durable.CallStore;
import io.mpreg.engine.rpc.durable.KeptCalls;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.rpc.ResultForm;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * The way from any node to the {@link CallKeeper}. Every question names its request, so it can be
 * repeated while the leader changes.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
final class ReplicatedCalls implements CallStore {
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Cluster cluster;
    private final QueueLeaders leaders;
    private final KeptCalls kept;
    private final RpcHost host;
    private final int replicas;
    private final Executor storing;
    private final CallKeeper keeper;
    private final Map<FrameType, RequestHandler> handlers;
    private final Set<Question> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    ReplicatedCalls(Cluster cluster, QueueLeaders leaders, KeptCalls kept, ClientContext own) {
        this.cluster = cluster;
        this.leaders = leaders;
        this.kept = kept;
        host = kept.services().host();
        replicas = leaders.configuredReplicas(CallQueues.OWN);
        // Serial, to keep the order of submissions; their senders' memory bounds it.
        storing = cluster.workers().loop();
        keeper = new CallKeeper(cluster, leaders, kept.services());
        handlers =
                Map.of(
                        FrameType.REPLICATED_CALL_STORE,
                        (from, body) -> store(body),
                        FrameType.REPLICATED_CALL_QUERY,
                        new QueryAnswers(kept.services().requests(), () -> keeper.calls(1), own));
        handlers.forEach(cluster::onRequest);
        if (replicas > 1) {
            kept.storeIn(this, keeper::millis);
        }
    }

    private CompletableFuture<byte[]> store(byte[] body) {
        return CompletableFuture.completedFuture(BinaryReader.record(body, 0, body.length))
                .thenComposeAsync(
                        in -> keeper.calls(in.octet()).submit(kept.draft(in.sized())), storing)
                .thenApply(id -> RequestQuery.frame(Map.of()));
    }

    @Override
    public CompletableFuture<String> submit(CallDraft draft) {
        byte[] call = draft.bytes();
        String id = draft.id();
        MemoryAccount memory = host.requestMemory();
        if (!memory.reserve(call.length)) {
            throw host.memory().refusal("request '" + id + "'");
        }
        return ask(
                        FrameType.REPLICATED_CALL_STORE,
                        new BinaryWriter().begin(0).octet(replicas).sized(call).end().toBytes(),
                        PATIENCE)
                .whenComplete((stored, failure) -> memory.release(call.length))
                .thenApply(stored -> id);
    }

    @Override
    public CompletableFuture<RpcResult> execute(CallDraft draft) {
        return submit(draft)
                .thenCompose(id -> result(id, draft.caller(), draft.timeout(), draft.patience()));
    }

    private CompletableFuture<RpcResult> result(
            String id, ClientContext caller, Duration timeout, Duration patience) {
        return ask(
                        FrameType.REPLICATED_CALL_QUERY,
                        new RequestQuery(RequestQuery.Kind.AWAIT, id, caller).write(),
                        patience)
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
    CompletableFuture<Fields> query(RequestQuery query) {
        return leaders.isReplicated(CallQueues.REPLICATED)
                ? ask(FrameType.REPLICATED_CALL_QUERY, query.write(), PATIENCE)
                : CompletableFuture.completedFuture(new Fields(Map.of()));
    }

    private CompletableFuture<Fields> ask(FrameType type, byte[] body, Duration patience) {
        Question question = new Question(type, body, patience);
        open.add(question);
        Timers.Timer timer = host.platform().timers().schedule(patience, question::giveUp);
        var unused =
                question.answer.whenComplete(
                        (answer, failure) -> {
                            timer.cancel();
                            open.remove(question);
                        });
        question.run();
        return question.answer;
    }

    private static boolean isPassing(Throwable failure) {
        ErrorCode code = OpenRequest.failure(failure).code();
        return code == ErrorCode.UNAVAILABLE || code == ErrorCode.TIMED_OUT;
    }

    /** A question that is repeated until a keeper answers it. */
    private final class Question implements Runnable {
        final CompletableFuture<Fields> answer = new CompletableFuture<>();
        private final FrameType type;
        private final byte[] body;
        private final Duration patience;
        private volatile String obstacle = "the leader does not answer";

        Question(FrameType type, byte[] body, Duration patience) {
            this.type = type;
            this.body = body;
            this.patience = patience;
        }

        @Override
        public void run() {
            if (closed) {
                answer.completeExceptionally(OpenRequests.stopping());
            }
            if (answer.isDone()) {
                return;
            }
            // The first member creates the queues.
            Member to = leaders.leader(CallQueues.REPLICATED).orElse(cluster.members().get(0));
            CompletionStage<byte[]> reply =
                    to.equals(cluster.self())
                            ? Objects.requireNonNull(handlers.get(type)).answer(to, body)
                            : cluster.ask(to, Lane.CALLS, type, body, patience);
            var unused =
                    reply.thenApply(RequestQuery::object)
                            .thenApply(answer::complete)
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
                                    + CallQueues.REPLICATED
                                    + "' needs a majority of its nodes; try again under the same request id ("
                                    + obstacle
                                    + ")"));
        }
    }

    void close() {
        closed = true;
        keeper.close();
        open.forEach(question -> question.answer.completeExceptionally(OpenRequests.stopping()));
    }
}
