package io.mpreg.api.queue;

import io.mpreg.api.Ulid;
import java.time.Duration;
import java.util.List;

/**
 * The receipt of a send by topic.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param messageId the id of every copy
 * @param correlationId the id of its timeline
 * @param queues the queues that received a copy
 * @param matchedPatterns the patterns that matched
 * @param strategy the strategy that selected the queues
 * @param awaitsCommit whether the message waits for the commit of the caller's transaction. Its
 *     receivers are not yet known then
 * @param routingTime the time that the node took to choose the queues
 * @since 0.1
 */
public record RoutedReceipt(
        Ulid messageId,
        String correlationId,
        List<String> queues,
        List<String> matchedPatterns,
        SendStrategy strategy,
        boolean awaitsCommit,
        Duration routingTime) {

    public RoutedReceipt {
        queues = List.copyOf(queues);
        matchedPatterns = List.copyOf(matchedPatterns);
    }

    /** Creates the receipt of a message that waits for no commit. */
    public RoutedReceipt(
            Ulid messageId,
            String correlationId,
            List<String> queues,
            List<String> matchedPatterns,
            SendStrategy strategy) {
        this(messageId, correlationId, queues, matchedPatterns, strategy, false);
    }

    /** Creates a receipt without a routing time. */
    public RoutedReceipt(
            Ulid messageId,
            String correlationId,
            List<String> queues,
            List<String> matchedPatterns,
            SendStrategy strategy,
            boolean awaitsCommit) {
        this(
                messageId,
                correlationId,
                queues,
                matchedPatterns,
                strategy,
                awaitsCommit,
                Duration.ZERO);
    }
}
