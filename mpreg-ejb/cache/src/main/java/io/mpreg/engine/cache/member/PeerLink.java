package io.mpreg.engine.cache.member;

import io.mpreg.api.MpregLimitException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.MemberOutbox;
import io.mpreg.engine.cluster.spi.CheckReturnValue;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.cluster.spi.OutboxFrame;
import io.mpreg.engine.cluster.spi.OutboxPolicy;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.engine.memory.MemoryAccount;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;

/**
 * The messages and requests for one peer, in one order. Writers only enqueue; a worker sends.
 *
 * <p><b>Bounds.</b> Beyond {@value #LANES} times the size of a lane, or the node's memory, messages
 * are dropped and counted until the queue is empty. The peer is then greeted again, sees the gap
 * and repairs it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PeerLink {
    private static final int LANES = 8;

    /**
     * The size from which the links share a message until its turn comes, instead of copying it.
     */
    private static final int SHARED_BYTES = 16 << 10;

    private final Cluster cluster;
    private final MemberOutbox outbox;

    PeerLink(
            Cluster cluster,
            Member member,
            MemoryAccount memory,
            LongAdder dropped,
            Runnable greet) {
        this.cluster = cluster;
        this.outbox =
                cluster.outbox(
                        member,
                        Lane.INVALIDATION,
                        OutboxPolicy.dropBeyond(LANES * cluster.settings().laneBytes(), memory)
                                .countedIn(dropped)
                                .repairedBy(peer -> greet.run()));
    }

    /** Enqueues a message; the caller may hold locks. */
    void send(PeerPacket packet) {
        if (packet.bytes().length < SHARED_BYTES) {
            outbox.write(
                    FrameType.CACHE_MESSAGES, packet.kind(), packet.number(), packet::writeFields);
            return;
        }
        outbox.add(
                new OutboxFrame() {
                    @Override
                    public SendResult send(Member to) {
                        return packet.sendAlone(cluster, to, Lane.INVALIDATION);
                    }

                    @Override
                    public int bytes() {
                        return packet.bytes().length;
                    }
                });
    }

    /** Sends a request behind all earlier messages, unless its reply is given up before that. */
    <Q, A> void ask(MemberQuestion<Q, A> question, Q request, CompletableFuture<A> reply) {
        outbox.send(
                new OutboxFrame() {
                    @Override
                    public boolean isWanted() {
                        return !reply.isDone();
                    }

                    @Override
                    public SendResult send(Member to) {
                        return follow(cluster.questions().ask(to, question, request), reply);
                    }
                });
    }

    /** Passes the outcome of a request on to its reply, unless the request has found no room. */
    @CheckReturnValue
    private static <A> SendResult follow(CompletableFuture<A> asked, CompletableFuture<A> reply) {
        if (asked.isCompletedExceptionally()
                && asked.handle(
                                (answer, failure) ->
                                        Futures.unwrap(failure) instanceof MpregLimitException)
                        .join()) {
            return SendResult.FULL;
        }
        var unused =
                asked.handle(
                        (answer, failure) ->
                                failure == null
                                        ? reply.complete(answer)
                                        : reply.completeExceptionally(Futures.unwrap(failure)));
        return SendResult.QUEUED;
    }
}
