package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.queue.cluster.directory.OwnerCodec;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import java.util.concurrent.CompletableFuture;

/** The way to the receiver of a move, which is this node if it leads the queue's replicas. */
record MoveCarrier(OwnerContext context, Member to) {

    /** Asks the receiver, and waits for room in the lane as long as for an answer. */
    <Q, A> CompletableFuture<A> ask(MemberQuestion<Q, A> question, Q request) {
        return ask(question, request, context.now());
    }

    private <Q, A> CompletableFuture<A> ask(MemberQuestion<Q, A> question, Q request, long since) {
        CompletableFuture<A> answer = context.cluster().questions().ask(to, question, request);
        MpregException unsent = OwnerCodec.failureOf(answer);
        boolean full =
                unsent != null
                        && unsent.code() == ErrorCode.LIMIT_REACHED
                        && context.now() - since < question.timeout().toMillis();
        return full ? context.later(() -> ask(question, request, since)) : answer;
    }
}
