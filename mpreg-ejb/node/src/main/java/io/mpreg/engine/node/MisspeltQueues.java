package io.mpreg.engine.node;

import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.text.EditDistance;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The hint for a queue that has messages and no consumer, while a queue with nearly its name
 * exists. A send creates a missing queue, so nothing else shows a misspelt name.
 *
 * <p><b>Threads.</b> For the thread that reviews the alerts.
 */
final class MisspeltQueues {

    private static final Logger LOG = System.getLogger(MisspeltQueues.class.getName());

    /** The queues that are compared with all others in one review. */
    private static final int CHECKS_PER_REVIEW = 10;

    /** The hint for each queue that was compared; empty if it resembles none. */
    private final Map<String, String> hints = new HashMap<>();

    /**
     * Looks at the queues of this node, and logs each new hint.
     *
     * @param all returns the names of the cluster's queues
     */
    void review(Map<String, QueueGauges> own, Supplier<Collection<String>> all) {
        hints.keySet().retainAll(own.keySet());
        List<String> unserved =
                own.entrySet().stream()
                        .filter(
                                queue ->
                                        isUnserved(queue.getValue())
                                                && !hints.containsKey(queue.getKey())
                                                && !queue.getKey()
                                                        .startsWith(TopicName.CONTROL_PREFIX))
                        .map(Map.Entry::getKey)
                        .limit(CHECKS_PER_REVIEW)
                        .toList();
        Collection<String> names = unserved.isEmpty() ? List.of() : all.get();
        for (String queue : unserved) {
            Optional<String> meant =
                    names.stream()
                            .filter(
                                    other ->
                                            resembles(queue, other)
                                                    && (!own.containsKey(other)
                                                            || own.get(other).consumers() > 0))
                            .findFirst();
            hints.put(queue, meant.isPresent() ? "its name may be misspelt" : "");
            meant.ifPresent(
                    other ->
                            LOG.log(
                                    Logger.Level.WARNING,
                                    "queue ''{0}'' has messages but has had no consumer; is ''{1}'' meant? A send creates a missing queue unless mpreg.queue.auto-create is false",
                                    LogText.of(queue),
                                    LogText.of(other)));
        }
    }

    /** Returns the remark for the alert of a queue whose messages wait. */
    String remark(String name, QueueGauges queue) {
        if (queue.paused()) {
            return "the queue is paused";
        }
        return isUnserved(queue) ? hints.getOrDefault(name, "") : "";
    }

    private static boolean isUnserved(QueueGauges queue) {
        return queue.ready() > 0 && queue.consumers() == 0 && queue.counts().acknowledged() == 0;
    }

    /* Numbers tell shards apart, and in a short name one letter tells regions apart. */
    static boolean resembles(String one, String other) {
        int allowed = one.length() < 5 ? 0 : one.length() < 10 ? 1 : 2;
        if (Math.abs(one.length() - other.length()) > allowed
                || one.replaceAll("\\d", "").equals(other.replaceAll("\\d", ""))) {
            return false;
        }
        String first = one.toLowerCase(Locale.ROOT);
        String second = other.toLowerCase(Locale.ROOT);
        int distance = EditDistance.between(first, second);
        // Two swapped letters are one slip.
        return distance <= allowed
                || (distance == 2
                        && allowed > 0
                        && Arrays.equals(
                                first.chars().sorted().toArray(),
                                second.chars().sorted().toArray()));
    }
}
