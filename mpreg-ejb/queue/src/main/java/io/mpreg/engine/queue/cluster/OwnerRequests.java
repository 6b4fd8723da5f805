package io.mpreg.engine.queue.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.cluster.directory.QueueLocation;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.Form;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Runs administrative operations at the owner of their queue, as their caller.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class OwnerRequests {

    private final OwnerContext context;
    private final QueueDirectory directory;

    /** The questions whose work a leaving queue waits for. */
    private final Set<FrameType> unpinned = ConcurrentHashMap.newKeySet();

    /** A caller's request about a queue. */
    public record Request<A>(Caller caller, String queue, A argument) {}

    /**
     * A request with its question.
     *
     * @param repeatable true if a second run does no harm
     * @param here runs the operation on this node
     */
    public record Call<A, R>(
            MemberQuestion<Request<A>, Optional<R>> question,
            Request<A> request,
            boolean repeatable,
            Supplier<CompletableFuture<R>> here) {
        public String queue() {
            return request.queue;
        }
    }

    OwnerRequests(OwnerContext context, QueueDirectory directory) {
        this.context = context;
        this.directory = directory;
    }

    /** Declares a question to the owner. A member that does not serve the queue answers empty. */
    @SuppressWarnings("unchecked") // The field type of the argument decides the record's parameter.
    public static <A, R> MemberQuestion<Request<A>, Optional<R>> question(
            FrameType type, FieldType<A> argument, FieldType<R> result) {
        Form<Request<A>> request =
                (Form<Request<A>>)
                        (Form<?>) Form.exact(Request.class).as("argument", argument).build();
        return MemberQuestion.of(type, BodyCodec.of(request), BodyCodec.of(result.optional()))
                .in(Lane.MESSAGES)
                .within(Duration.ofMinutes(1));
    }

    /** Answers a question of other members with an operation, which may block. */
    public <A, R> void serve(
            MemberQuestion<Request<A>, Optional<R>> question,
            BiFunction<ClientContext, Request<A>, CompletableFuture<R>> operation) {
        context.cluster()
                .questions()
                .answerLater(
                        question,
                        context.workers(),
                        (from, request) ->
                                pinned(
                                        question.type(),
                                        request.queue,
                                        () ->
                                                operation.apply(
                                                        context.client(request.caller), request)));
    }

    /** Lets the requests of a question reach a queue that has begun to leave. */
    void allowWhileLeaving(MemberQuestion<?, ?> question) {
        unpinned.add(question.type());
    }

    /** Runs a request; on the calling thread if this node has the queue, or no node has. */
    public <A, R> CompletableFuture<R> run(Call<A, R> call) {
        return attempt(call, context.now(), false);
    }

    private <A, R> CompletableFuture<R> attempt(Call<A, R> call, long since, boolean uncertain) {
        QueueLocation location = directory.locate(call.queue());
        Member owner = location.owner();
        if (location.state() == QueueLocation.State.ABSENT) {
            return call.here.get();
        }
        if (owner == null) {
            return again(call, since, uncertain);
        }
        CompletableFuture<Optional<R>> answer =
                context.isSelf(owner)
                        ? pinned(call.question.type(), call.queue(), call.here)
                        : context.cluster().questions().ask(owner, call.question, call.request);
        return answer.handle(
                        (result, failure) -> {
                            if (failure == null) {
                                return result.map(CompletableFuture::completedFuture)
                                        .orElseGet(() -> again(call, since, uncertain));
                            }
                            MpregException why = ErrorCodec.typed(failure);
                            // Only an unavailable owner is worth another attempt. An error with the
                            // detail "queue" comes from the operation itself, as when a redrive
                            // cannot reach its target, and goes to the caller.
                            if (why.code() != ErrorCode.UNAVAILABLE
                                    || why.details().containsKey("queue")) {
                                throw why;
                            }
                            if (Boolean.FALSE.equals(why.details().get("uncertain"))) {
                                return again(call, since, uncertain);
                            }
                            if (!call.repeatable) {
                                throw location.refusal(call.queue(), true);
                            }
                            return again(call, since, true);
                        })
                .thenCompose(next -> next);
    }

    private <A, R> CompletableFuture<R> again(Call<A, R> call, long since, boolean uncertain) {
        return context.later(
                () -> {
                    QueueLocation location = directory.locate(call.queue());
                    if (location.isOverdue(context.now() - since, context.settings())) {
                        throw location.refusal(call.queue(), uncertain);
                    }
                    return attempt(call, since, uncertain);
                });
    }

    /*
     * Runs an operation with its queue pinned, so that the queue cannot move meanwhile. The result
     * is empty if this node does not serve the queue. It is also empty if the queue is moving away,
     * unless the request type was registered with allowWhileLeaving. The pin ends when the call
     * returns, so an operation that goes on asynchronously must pin the queue itself.
     */
    private <R> CompletableFuture<Optional<R>> pinned(
            FrameType type, String name, Supplier<CompletableFuture<R>> operation) {
        LiveQueue queue = directory.pin(name);
        if (queue == null && !(unpinned.contains(type) && isLeaving(name))) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        try {
            return operation.get().thenApply(Optional::of);
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        } finally {
            if (queue != null) {
                queue.unpin();
            }
        }
    }

    private boolean isLeaving(String name) {
        LiveQueue queue = directory.served(name);
        return queue != null && queue.isLeaving();
    }
}
