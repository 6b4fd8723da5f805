package io.mpreg.engine.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.link.MemberLinks;
import io.mpreg.engine.cluster.spi.CheckReturnValue;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.OutboxPolicy;
import io.mpreg.engine.cluster.spi.RequestHandler;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Requests to other members, and the replies to theirs. A reply travels in the lane of its request.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Futures complete on the receiving or
 * the timer's thread.
 */
final class MemberRequests {
    private static final List<Lane> LANES = List.of(Lane.values());
    private static final int MAX_OPEN = 65_536;

    private final MemberLinks links;
    private final Timers timers;
    private final Map<Lane, MemberOutboxes> waitingReplies = new EnumMap<>(Lane.class);
    private final Map<Integer, RequestHandler> handlers = new ConcurrentHashMap<>();
    private final Map<Long, Open> open = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();

    private record Open(Member to, FrameType type, CompletableFuture<byte[]> reply) {}

    MemberRequests(MemberLinks links, Timers timers, MemoryBudget memory) {
        this.links = links;
        this.timers = timers;
        OutboxPolicy policy =
                OutboxPolicy.dropBeyond(memory.limit(), memory.account("cluster replies"));
        LANES.forEach(lane -> waitingReplies.put(lane, new MemberOutboxes(links, lane, policy)));
        links.onFrame(
                FrameType.REQUEST,
                (from, bytes, at, length) ->
                        requested(from, BinaryReader.record(bytes, at, length)));
        links.onFrame(
                FrameType.REPLY,
                (from, bytes, at, length) -> replied(from, BinaryReader.record(bytes, at, length)));
    }

    void onRequest(FrameType type, RequestHandler handler) {
        if (handlers.putIfAbsent(type.code(), handler) != null) {
            throw new IllegalStateException(type + " has a handler already");
        }
    }

    CompletableFuture<byte[]> ask(
            Member to, Lane lane, FrameType type, byte[] body, Duration timeout) {
        return ask(to, lane, type, body, timeout, false);
    }

    /**
     * Asks in the lane {@code CALLS}, at the latest when the calling thread has handled its input.
     */
    CompletableFuture<byte[]> askGathered(
            Member to, FrameType type, byte[] body, Duration timeout) {
        return ask(to, Lane.CALLS, type, body, timeout, true);
    }

    void together(Runnable action) {
        links.gathering(action);
    }

    @CheckReturnValue
    private SendResult send(Member to, Lane lane, FrameType type, byte[] frame, boolean gathered) {
        return gathered
                ? links.sendGathered(to, type, frame, frame.length)
                : links.send(to, lane, type, frame);
    }

    private CompletableFuture<byte[]> ask(
            Member to, Lane lane, FrameType type, byte[] body, Duration timeout, boolean gathered) {
        Open request = new Open(to, type, new CompletableFuture<>());
        if (open.size() >= MAX_OPEN) {
            fail(
                    request,
                    ErrorCode.LIMIT_REACHED,
                    MAX_OPEN + " requests to other nodes are open; try again later");
            return request.reply;
        }
        long id = ids.incrementAndGet();
        open.put(id, request);
        Timers.Timer timer = expire(to, type, request.reply, timeout);
        var unused =
                request.reply.whenComplete(
                        (reply, failure) -> {
                            open.remove(id);
                            timer.cancel();
                        });
        byte[] frame =
                BinaryWriter.record(
                        out -> out.number(id).octet(lane.ordinal()).octet(type.code()).sized(body));
        SendResult result = send(to, lane, FrameType.REQUEST, frame, gathered);
        if (result == SendResult.FULL) {
            fail(request, ErrorCode.LIMIT_REACHED, "its link is full; try again later");
        } else if (result == SendResult.NO_MEMBER) {
            fail(request, ErrorCode.UNAVAILABLE, "it is not in the cluster");
        }
        return request.reply;
    }

    /** Schedules the failure of a reply that is not there in time. */
    Timers.Timer expire(Member to, FrameType type, CompletableFuture<?> reply, Duration timeout) {
        return timers.schedule(
                timeout,
                () ->
                        reply.completeExceptionally(
                                error(
                                        to,
                                        type,
                                        ErrorCode.TIMED_OUT,
                                        "no reply within " + timeout.toMillis() + " ms")));
    }

    /** Fails the open requests to a member. */
    void lost(Member member) {
        for (Open request : List.copyOf(open.values())) {
            if (request.to.equals(member)) {
                fail(request, ErrorCode.UNAVAILABLE, "the link to it was lost");
            }
        }
    }

    private static void fail(Open request, ErrorCode code, String reason) {
        request.reply.completeExceptionally(error(request.to, request.type, code, reason));
    }

    private static MpregException error(Member to, FrameType type, ErrorCode code, String reason) {
        return MpregException.of(
                code, "request '" + type + "' to node '" + to.node() + "' failed: " + reason);
    }

    private void requested(Member from, BinaryReader in) {
        long id = in.number();
        Lane lane = LANES.get(Math.min(in.octet(), LANES.size() - 1));
        int type = in.octet();
        var unused =
                answer(from, type, in.sized())
                        .whenComplete(
                                (body, failure) ->
                                        reply(
                                                from,
                                                lane,
                                                failure == null
                                                        ? success(id, body)
                                                        : refusal(id, failure)));
    }

    private CompletionStage<byte[]> answer(Member from, int type, byte[] body) {
        RequestHandler handler = handlers.get(type);
        if (handler == null) {
            return CompletableFuture.failedFuture(
                    MpregException.of(
                            ErrorCode.PROTOCOL,
                            "the other node does not know requests of type "
                                    + type
                                    + "; upgrade it"));
        }
        try {
            return handler.answer(from, body);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static byte[] success(long id, byte[] body) {
        return BinaryWriter.record(out -> out.number(id).text("").sized(body));
    }

    private static byte[] refusal(long id, Throwable failure) {
        return BinaryWriter.record(out -> ErrorCodec.write(out.number(id), failure));
    }

    /* A reply waits for a full lane while the memory budget allows; otherwise the request times out. */
    private void reply(Member to, Lane lane, byte[] frame) {
        if (send(to, lane, FrameType.REPLY, frame, lane == Lane.CALLS) == SendResult.FULL) {
            Objects.requireNonNull(waitingReplies.get(lane)).to(to).send(FrameType.REPLY, frame);
        }
    }

    private void replied(Member from, BinaryReader in) {
        Open request = open.get(in.number());
        if (request == null || !request.to.equals(from)) {
            return;
        }
        String code = in.text();
        if (code.isEmpty()) {
            request.reply.complete(in.sized());
        } else {
            request.reply.completeExceptionally(ErrorCodec.read(code, in));
        }
    }
}
