package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Payload;
import io.mpreg.engine.rpc.graph.CommandEnd;
import java.util.concurrent.CompletableFuture;

/** The two usual ends of a try of a step that the node runs itself. */
final class BuiltInEnds {

    private BuiltInEnds() {}

    static CompletableFuture<CommandEnd> done(Payload value) {
        return CompletableFuture.completedFuture(new CommandEnd.Succeeded(value));
    }

    static CompletableFuture<CommandEnd> waiting() {
        return CompletableFuture.completedFuture(
                new CommandEnd.Failed(ErrorCode.LIMIT_REACHED, "it waits for another workflow"));
    }
}
