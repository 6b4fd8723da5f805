package io.mpreg.engine.route;

import io.mpreg.engine.topic.TopicChanges;
import io.mpreg.engine.topic.TopicName;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a topic has a receiver. The absence of matching patterns is cached until a pattern
 * changes. A match is rechecked each time, because receivers are disabled without notice.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class ReceiverProbe implements BooleanSupplier {

    private final TopicChanges changes;
    private final TopicName topic;
    private final Predicate<TopicName> matches;
    private final BooleanSupplier query;
    private volatile TopicChanges.@Nullable Mark nobody;

    ReceiverProbe(
            TopicChanges changes,
            TopicName topic,
            Predicate<TopicName> matches,
            BooleanSupplier query) {
        this.changes = changes;
        this.topic = topic;
        this.matches = matches;
        this.query = query;
    }

    @Override
    public boolean getAsBoolean() {
        TopicChanges.Mark known = nobody;
        if (known != null && changes.holds(known, topic)) {
            return false;
        }
        // Take the mark before matching, so that no change is missed.
        TopicChanges.Mark mark = changes.mark(topic);
        if (matches.test(topic)) {
            nobody = null;
            return query.getAsBoolean();
        }
        nobody = mark;
        return false;
    }
}
