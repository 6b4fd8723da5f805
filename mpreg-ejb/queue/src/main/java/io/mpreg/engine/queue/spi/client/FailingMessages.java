package io.mpreg.engine.queue.spi.client;

import io.mpreg.wire.text.LogText;
import java.util.List;

/**
 * The messages of a queue that wait for another try, after a failure or a postponement.
 *
 * @param first the one that has been failing longest
 * @param group its consumer group; empty for the default group
 * @param millis the time since its first error on this node
 * @param keys the first ordering keys that they block
 * @param blocksAll true if the queue keeps one order, so that all later messages wait
 */
public record FailingMessages(
        CopyView first,
        String group,
        long millis,
        long count,
        List<String> keys,
        boolean blocksAll) {

    /**
     * Returns the details and the remedy for an alert.
     *
     * @param readable false to leave out errors and keys, which need the right to browse
     */
    public String describe(String queue, boolean readable) {
        StringBuilder text = new StringBuilder("message ").append(first.id());
        if (!group.isEmpty()) {
            text.append(" of group '").append(LogText.of(group)).append("'");
        }
        text.append(
                first.attempts() == 0
                        ? " is postponed"
                        : " has failed in attempt " + first.attempts());
        if (readable && !first.lastError().isEmpty()) {
            text.append(" (").append(LogText.of(first.lastError())).append(")");
        }
        if (count > 1) {
            text.append(", and is the first of ")
                    .append(count)
                    .append(" that wait for another try");
        }
        if (blocksAll) {
            text.append(". All later messages wait");
        } else if (!keys.isEmpty()) {
            text.append(
                    readable
                            ? ". The blocked ordering keys include " + LogText.of(keys)
                            : ". Ordering keys are blocked");
        }
        return text
                + ". See 'mpreg queue browse %s --state delayed'; to try now, run 'mpreg queue retry %s'"
                        .formatted(queue, queue);
    }
}
