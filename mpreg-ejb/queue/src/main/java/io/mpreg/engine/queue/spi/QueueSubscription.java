package io.mpreg.engine.queue.spi;

import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.topic.QueueKind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The durable name that a queue collects for. Pub/sub on every node routes by it.
 *
 * @param owner the user or application whose name it is; empty for an anonymous client
 * @param selector the text of its selector; empty for none
 * @param keyHeader the header by which COALESCE replaces messages; empty for another policy
 * @param node the node in whose JVM its listener was last; empty for a remote or shared one
 * @param function present if it collects for a function
 */
public record QueueSubscription(
        String owner,
        String name,
        List<String> patterns,
        Map<String, String> filter,
        String selector,
        SlowConsumerPolicy onSlow,
        Optional<String> keyHeader,
        String node,
        SubscriptionLimits limits,
        Optional<FunctionTerms> function) {

    /** The prefix of the names of all subscription queues. */
    public static final String QUEUES = QueueKind.PERSISTENT_NAME.prefixes().get(0);

    /** The owner of the names that the node itself uses, which is that of no caller. */
    public static final String NODE = "node";

    /** The one of these names that belongs to no node in particular. */
    public static final String OF_CLUSTER = "awaited-events";

    /** The owner of the names that collect for functions, which is that of no caller. */
    public static final String FUNCTION = "function";

    /**
     * The priority of publications; for a function, of the most urgent ones. Older messages that
     * come later get higher ones.
     */
    public static final int LIVE = 0;

    /** Only the crash of a subscriber's node counts as an attempt. */
    private static final int MAX_RETRIES = 10;

    /** A slow listener must cost no attempt. */
    private static final Duration NO_TIMEOUT = Duration.ofDays(36_500);

    public QueueSubscription {
        patterns = List.copyOf(patterns);
        filter = Map.copyOf(filter);
    }

    /** Creates that of a subscriber. */
    public QueueSubscription(
            String owner,
            String name,
            List<String> patterns,
            Map<String, String> filter,
            String selector,
            SlowConsumerPolicy onSlow,
            Optional<String> keyHeader,
            String node,
            SubscriptionLimits limits) {
        this(
                owner,
                name,
                patterns,
                filter,
                selector,
                onSlow,
                keyHeader,
                node,
                limits,
                Optional.empty());
    }

    /** Returns whether it collects for a function, whose calls run in parallel. */
    public boolean ofFunction() {
        return function.isPresent();
    }

    public QueueSubscription onNode(String other) {
        return new QueueSubscription(
                owner, name, patterns, filter, selector, onSlow, keyHeader, other, limits,
                function);
    }

    public QueueSubscription with(SubscriptionLimits other) {
        return new QueueSubscription(
                owner, name, patterns, filter, selector, onSlow, keyHeader, node, other, function);
    }

    public QueueSubscription with(FunctionTerms other) {
        return new QueueSubscription(
                owner,
                name,
                patterns,
                filter,
                selector,
                onSlow,
                keyHeader,
                node,
                limits,
                Optional.of(other));
    }

    /**
     * Returns this subscription widened by another one of its name. Either may be that of the
     * present subscriber, which leaves out what it has not asked for.
     */
    public QueueSubscription covering(QueueSubscription other) {
        Map<String, String> common = new HashMap<>(filter);
        common.entrySet().retainAll(other.filter.entrySet());
        boolean alike = onSlow == other.onSlow && keyHeader.equals(other.keyHeader);
        return new QueueSubscription(
                owner,
                name,
                Stream.concat(patterns.stream(), other.patterns.stream()).distinct().toList(),
                common,
                selector.equals(other.selector) ? selector : "",
                alike ? onSlow : SlowConsumerPolicy.DROP_OLDEST,
                alike ? keyHeader : Optional.empty(),
                node,
                limits,
                function);
    }

    /** Returns the settings of its queue, which depend on nothing else. */
    public QueueSettings settings(int replicas) {
        return new QueueSettings(
                QueueType.PRIORITY,
                limits.messages(),
                MAX_RETRIES,
                NO_TIMEOUT,
                Optional.empty(),
                Duration.ZERO,
                Dedupe.OFF,
                limits.dedupeWindow(),
                true,
                Durability.DISK,
                !ofFunction(),
                Duration.ZERO,
                replicas);
    }
}
