package io.mpreg.engine.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.time.Timers;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A node's way to ask members, itself included, and to answer them. A question fails with the error
 * of its handler, with {@code TIMED_OUT}, with {@code UNAVAILABLE} for a lost member, or with
 * {@code LIMIT_REACHED} for a full lane.
 *
 * <p><b>Threads.</b> Thread-safe. This node answers itself on the asking thread, and encodes
 * nothing for that. Only {@link #await} blocks.
 */
public final class Questions {
    /** The answering side of a question. */
    @FunctionalInterface
    public interface Handler<Q, A> {
        CompletableFuture<A> answer(Member from, Q request);
    }

    private final Member self;
    private final @Nullable Cluster cluster;
    private final Map<FrameType, Handler<?, ?>> handlers = new ConcurrentHashMap<>();

    Questions(Member self, @Nullable Cluster cluster) {
        this.self = self;
        this.cluster = cluster;
    }

    /** Returns the questions of a cluster, or new ones for a node that is alone. */
    public static Questions of(Optional<Cluster> cluster, String node) {
        return cluster.map(Cluster::questions)
                .orElseGet(() -> new Questions(new Member(node, 0), null));
    }

    /** Answers a question with a function, which runs on the {@link #workers} for other members. */
    public <Q, A> void answer(MemberQuestion<Q, A> question, Function<Q, A> handler) {
        answer(question, workers(), handler);
    }

    /** Answers a question with a function, which runs on an executor for other members. */
    public <Q, A> void answer(
            MemberQuestion<Q, A> question, Executor executor, Function<Q, A> handler) {
        answerLater(
                question,
                executor,
                (from, request) -> CompletableFuture.completedFuture(handler.apply(request)));
    }

    /** Answers a question on the receiving thread, in order. The handler must not block. */
    public <Q, A> void answerLater(MemberQuestion<Q, A> question, Handler<Q, A> handler) {
        answerLater(question, Runnable::run, handler);
    }

    /** Answers a question with a handler that begins on an executor for other members. */
    public <Q, A> void answerLater(
            MemberQuestion<Q, A> question, Executor executor, Handler<Q, A> handler) {
        if (handlers.putIfAbsent(question.type(), handler) != null) {
            throw new IllegalStateException(question.type() + " has a handler already");
        }
        if (cluster != null) {
            cluster.onRequest(
                    question.type(),
                    (from, body) ->
                            CompletableFuture.completedFuture(body)
                                    .thenComposeAsync(
                                            bytes ->
                                                    handler.answer(
                                                            from, question.request().read(bytes)),
                                            executor)
                                    .thenApply(question.answer()::write));
        }
    }

    /** Returns the threads for the work between members. A node that is alone has no such work. */
    public Executor workers() {
        return cluster == null ? Runnable::run : cluster.workers();
    }

    /**
     * Runs an action that must not block, and sends its answers in the lane {@code CALLS} together.
     */
    public void together(Runnable action) {
        if (cluster == null) {
            action.run();
        } else {
            cluster.requests().together(action);
        }
    }

    /** Returns this node. */
    public Member self() {
        return self;
    }

    /** Asks one member, which may be this one. */
    public <Q, A> CompletableFuture<A> ask(Member to, MemberQuestion<Q, A> question, Q request) {
        if (cluster != null && !to.equals(self)) {
            return send(cluster, to, question, question.request().write(request))
                    .thenApply(question.answer()::read);
        }
        CompletableFuture<A> own = askSelf(question, request);
        if (cluster != null && !own.isDone()) {
            Timers.Timer timer =
                    cluster.requests().expire(self, question.type(), own, question.timeout());
            var unused = own.whenComplete((answer, failure) -> timer.cancel());
        }
        return own;
    }

    /** Asks all members. Only the error of this node fails the result. */
    public <Q, A> CompletableFuture<MemberAnswers<A>> askAll(
            MemberQuestion<Q, A> question, Q request) {
        return askOthers(question, request)
                .thenCombine(
                        askSelf(question, request), (others, own) -> others.with(self.node(), own));
    }

    /** Asks all members but this one. The result never fails. */
    public <Q, A> CompletableFuture<MemberAnswers<A>> askOthers(
            MemberQuestion<Q, A> question, Q request) {
        Map<String, CompletableFuture<A>> asked = new HashMap<>();
        if (cluster == null) {
            return MemberAnswers.collect(asked, Set.of());
        }
        byte[] body = question.request().write(request);
        for (Member member : cluster.members()) {
            // While the view holds two incarnations of a node, the later one counts.
            if (!member.node().equals(self.node())) {
                // A long listing must not hold up the receiving thread.
                var unused =
                        asked.put(
                                member.node(),
                                send(cluster, member, question, body)
                                        .thenApplyAsync(
                                                question.answer()::read, cluster.workers()));
            }
        }

        return MemberAnswers.collect(asked, cluster.standing().missing());
    }

    private static CompletableFuture<byte[]> send(
            Cluster cluster, Member to, MemberQuestion<?, ?> question, byte[] body) {
        return question.gathered()
                ? cluster.requests().askGathered(to, question.type(), body, question.timeout())
                : cluster.ask(to, question.lane(), question.type(), body, question.timeout());
    }

    @SuppressWarnings("unchecked") // One question declares a frame type.
    private <Q, A> CompletableFuture<A> askSelf(MemberQuestion<Q, A> question, Q request) {
        return CompletableFuture.completedFuture(question.type())
                .thenCompose(
                        type ->
                                ((Handler<Q, A>) Objects.requireNonNull(handlers.get(type)))
                                        .answer(self, request));
    }

    /**
     * Blocks for a result that depends on other members, and throws its error with the stack trace
     * of the calling thread. A handler on the receiving thread must not call this.
     */
    public <T> T await(CompletableFuture<T> future) {
        CompletableFuture<Boolean> ended = future.handle((value, failure) -> true);
        var unused = cluster == null ? ended.join() : cluster.await(ended);
        if (!future.isDone()) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
        }
        try {
            return future.join();
        } catch (CompletionException | CancellationException e) {
            MpregException error = ErrorCodec.typed(e);
            throw MpregException.of(
                    error.code(), String.valueOf(error.getMessage()), error.details(), error);
        }
    }
}
