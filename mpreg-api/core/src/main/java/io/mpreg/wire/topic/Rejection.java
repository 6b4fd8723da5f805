package io.mpreg.wire.topic;

import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.RootCause;
import io.mpreg.api.topic.MessageListener;
import java.util.Optional;

/**
 * The failure of a persistent name's listener for a guaranteed message, as its queue learns it.
 *
 * @param deadLetter whether the message gets no further attempt
 */
public record Rejection(String reason, boolean deadLetter, Optional<ExceptionText> exception) {

    /** More than a dead letter keeps, and far less than a frame. */
    private static final int MAX_REASON = 4096;

    public static Rejection of(MessageListener<?> listener, Throwable failure) {
        String reason = RootCause.describe(failure);
        return new Rejection(
                reason.substring(0, Math.min(reason.length(), MAX_REASON)),
                listener instanceof KeptListener<?> kept && kept.isFinal(failure),
                Optional.of(ExceptionText.of(failure)));
    }

    public Refusal refusal() {
        return deadLetter ? Refusal.deadLetter(reason) : Refusal.requeue(reason);
    }
}
