package io.mpreg.api.queue;

import io.mpreg.api.Ulid;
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
 * @since 0.1
 */
public record RoutedReceipt(
        Ulid messageId,
        String correlationId,
        List<String> queues,
        List<String> matchedPatterns,
        SendStrategy strategy) {

    public RoutedReceipt {
        queues = List.copyOf(queues);
        matchedPatterns = List.copyOf(matchedPatterns);
    }
}
