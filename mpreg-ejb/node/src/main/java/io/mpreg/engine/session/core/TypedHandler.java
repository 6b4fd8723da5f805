package io.mpreg.engine.session.core;

import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.Operation;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The handler of an operation that has forms, which read its request and write its reply.
 *
 * <p><b>Threads.</b> Configured while the table is built, and immutable from then on.
 *
 * @param <Q> the request
 * @param <R> the reply
 */
public final class TypedHandler<Q, R> implements ProtocolOperation<OperationContext> {

    private final Operation<Q, R> operation;
    private final BiFunction<OperationContext, Q, CompletionStage<R>> body;
    private BiPredicate<SessionClient, Q> provisional = (client, request) -> false;
    private @Nullable Function<Q, ?> lane;

    TypedHandler(
            Operation<Q, R> operation, BiFunction<OperationContext, Q, CompletionStage<R>> body) {
        this.operation = operation;
        this.body = body;
    }

    /**
     * Declares that the operation changes a definition in the registry. Its reply has {@code
     * provisional: true} while only this node knows the change.
     */
    public void provisionalIf(BiPredicate<SessionClient, Q> test) {
        provisional = test;
    }

    /** Runs the handler on the session's lane for a key, beside the session's other requests. */
    public void onLane(Function<Q, ?> key) {
        lane = key;
    }

    @Override
    public void run(OperationContext context, Fields fields, PendingReply answer) {
        Q request = operation.request().read(fields);
        if (lane == null) {
            start(context, request, answer);
        } else {
            context.session()
                    .orElseThrow()
                    .runOnLane(lane.apply(request), answer, () -> start(context, request, answer));
        }
    }

    private void start(OperationContext context, Q request, PendingReply answer) {
        answer.okWhenDone(
                body.apply(context, request),
                reply ->
                        PendingReply.fields(
                                operation, reply, provisional.test(context.client(), request)));
    }
}
