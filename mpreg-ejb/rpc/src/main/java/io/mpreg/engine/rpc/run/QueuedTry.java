package io.mpreg.engine.rpc.run;

import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.engine.rpc.graph.CommandEnd;
import java.util.Optional;

/**
 * The end of one try of a call whose message is in a queue.
 *
 * @param lost whether a provider was lost while it may have run the function
 * @param thrown the exception of a function in this process
 */
public record QueuedTry(CommandEnd end, boolean lost, Optional<Throwable> thrown) {
    /** Returns what is known of the function's exception. Another process reports only its type. */
    public Optional<ExceptionText> exception() {
        return thrown.map(ExceptionText::of)
                .or(
                        () ->
                                end.error()
                                        .map(CommandOutcome.Error::type)
                                        .filter(type -> !type.isEmpty())
                                        .map(type -> new ExceptionText(type, "")));
    }
}
