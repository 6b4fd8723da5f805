package io.mpreg.engine.queue.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.cluster.directory.QueueLocation;
import io.mpreg.engine.queue.cluster.protocol.ArgumentForm;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Runs administrative operations at the owner of their queue, as their caller.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class OwnerRequests {
    private static final int DONE = 0;
    private static final int FAILED = 1;
    private static final int NOT_OWNER = 2;
    private final OwnerContext context;
    private final QueueDirectory directory;
    private final Handler handler;

    /** The operations at their owner. */
    @FunctionalInterface
    public interface Handler {
        /** Runs an operation; it may block. */
        CompletableFuture<?> run(
                ClientContext caller, String operation, String queue, BinaryReader argument);
    }

    /**
     * A request.
     *
     * @param repeatable true if a second run does no harm
     * @param here runs the operation on this node
     */
    public record Call<R>(
            Caller caller,
            String operation,
            String queue,
            Object argument,
            Class<R> result,
            boolean repeatable,
            Supplier<CompletableFuture<R>> here) {}

    OwnerRequests(OwnerContext context, QueueDirectory directory, Handler handler) {
        this.context = context;
        this.directory = directory;
        this.handler = handler;
        context.cluster()
                .onRequest(
                        FrameType.QUEUE_OPERATION,
                        (from, request) ->
                                CompletableFuture.completedFuture(request)
                                        .thenComposeAsync(this::answer, context.workers())
                                        .exceptionally(
                                                failure ->
                                                        BinaryWriter.record(
                                                                out ->
                                                                        ErrorCodec.write(
                                                                                out.octet(FAILED),
                                                                                failure))));
    }

    /** Runs a request; on the calling thread if this node has the queue, or no node has. */
    public <R> CompletableFuture<R> run(Call<R> call) {
        return attempt(call, context.now(), false);
    }

    private <R> CompletableFuture<R> attempt(Call<R> call, long since, boolean uncertain) {
        QueueLocation location = directory.locate(call.queue);
        Member owner = location.owner();
        if (location.state() == QueueLocation.State.ABSENT) {
            return call.here.get();
        }
        if (owner == null) {
            return again(call, since, uncertain);
        }
        CompletableFuture<Optional<R>> answer =
                context.isSelf(owner) ? pinned(call.queue, call.here) : ask(owner, call);
        return answer.handle(
                        (result, failure) -> {
                            if (failure == null) {
                                return result.map(CompletableFuture::completedFuture)
                                        .orElseGet(() -> again(call, since, uncertain));
                            }
                            MpregException why = ErrorCodec.typed(failure);
                            // An error that names a queue is about another one, such as the target
                            // of a redrive.
                            if (why.code() != ErrorCode.UNAVAILABLE
                                    || why.details().containsKey("queue")) {
                                throw why;
                            }
                            if (Boolean.FALSE.equals(why.details().get("uncertain"))) {
                                return again(call, since, uncertain);
                            }
                            if (!call.repeatable) {
                                throw location.refusal(call.queue, true);
                            }
                            return again(call, since, true);
                        })
                .thenCompose(next -> next);
    }

    private <R> CompletableFuture<R> again(Call<R> call, long since, boolean uncertain) {
        return context.later(
                () -> {
                    QueueLocation location = directory.locate(call.queue);
                    if (location.isOverdue(context.now() - since, context.settings())) {
                        throw location.refusal(call.queue, uncertain);
                    }
                    return attempt(call, since, uncertain);
                });
    }

    /* The result is empty if this node does not serve the queue. Work that goes on after the call pins the queue itself. */
    private <R> CompletableFuture<Optional<R>> pinned(
            String name, Supplier<CompletableFuture<R>> operation) {
        LiveQueue queue = directory.pin(name);
        if (queue == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        try {
            return operation.get().thenApply(Optional::of);
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        } finally {
            queue.unpin();
        }
    }

    /* Only the owner knows how long a redrive takes; its loss ends the wait. */
    private <R> CompletableFuture<Optional<R>> ask(Member owner, Call<R> call) {
        byte[] request =
                BinaryWriter.record(
                        out ->
                                ArgumentForm.put(
                                        ArgumentForm.put(
                                                out.text(call.operation).text(call.queue),
                                                call.caller),
                                        call.argument));
        Duration limit =
                call.argument instanceof RedriveSpec ? Duration.ofDays(1) : Duration.ofMinutes(1);
        return context.cluster()
                .ask(owner, Lane.MESSAGES, FrameType.QUEUE_OPERATION, request, limit)
                .thenApply(
                        reply -> {
                            BinaryReader in = BinaryReader.record(reply);
                            return switch (in.octet()) {
                                case DONE -> Optional.of(ArgumentForm.read(in, call.result));
                                case FAILED -> throw ErrorCodec.read(in);
                                default -> Optional.empty();
                            };
                        });
    }

    private CompletableFuture<byte[]> answer(byte[] request) {
        BinaryReader in = BinaryReader.record(request);
        String operation = in.text();
        String queue = in.text();
        ClientContext caller =
                new ClientContext(
                        ArgumentForm.read(in, Caller.class),
                        Codecs.plain(),
                        context.gate(),
                        context.workers());
        return pinned(
                        queue,
                        () ->
                                handler.run(caller, operation, queue, in)
                                        .thenApply(
                                                result ->
                                                        BinaryWriter.record(
                                                                out ->
                                                                        ArgumentForm.put(
                                                                                out.octet(DONE),
                                                                                result))))
                .thenApply(
                        reply ->
                                reply.orElseGet(
                                        () -> BinaryWriter.record(out -> out.octet(NOT_OWNER))));
    }
}
