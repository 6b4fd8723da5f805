package io.mpreg.engine.rpc.run;

import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.engine.rpc.graph.CommandEnd;
import java.util.Optional;

/**
 * The end of one try of a call whose message is in a queue.
 *
 * @param lost whether a provider was lost while it may have run the function
 * @param retries whether the provider that got the call wants a failure to be tried again
 * @param thrown the exception of the function, if its provider has reported it
 */
public record QueuedTry(
        CommandEnd end, boolean lost, boolean retries, Optional<ExceptionText> thrown) {
    /** Returns what is known of the function's exception. An older client reports only its type. */
    public Optional<ExceptionText> exception() {
        return thrown.or(
                () ->
                        end.error()
                                .map(CommandOutcome.Error::type)
                                .filter(type -> !type.isEmpty())
                                .map(type -> new ExceptionText(type, "")));
    }
}
