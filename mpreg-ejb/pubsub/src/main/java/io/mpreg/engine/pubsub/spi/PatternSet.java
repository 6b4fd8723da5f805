package io.mpreg.engine.pubsub.spi;

import io.mpreg.api.spi.TemporaryTopics;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The patterns of one subscription.
 *
 * <p>Control topics match only patterns that begin with the segment {@code mpreg}: {@code #}
 * matches all application topics, and {@code mpreg.#} all events of the node.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class PatternSet {

    private static final TopicPattern[] NONE = {};

    /** A separate field, because most subscriptions have only one pattern. */
    private final TopicPattern first;

    private final TopicPattern[] more;
    private final TopicPattern[] control;

    /** Creates a set from at least one pattern. */
    public PatternSet(List<TopicPattern> patterns) {
        TopicPattern[] all = patterns.stream().distinct().toArray(TopicPattern[]::new);
        this.first = all[0];
        this.more = all.length == 1 ? NONE : Arrays.copyOfRange(all, 1, all.length);
        TopicPattern[] named =
                Arrays.stream(all)
                        .filter(pattern -> pattern.value().startsWith(TopicName.CONTROL_PREFIX))
                        .toArray(TopicPattern[]::new);
        this.control = named.length == 0 ? NONE : named;
    }

    /**
     * Returns whether a subscription to one pattern gets all that a subscription to another gets.
     */
    public static boolean includes(TopicPattern outer, TopicPattern inner) {
        return realm(outer.value()).equals(realm(inner.value())) && outer.covers(inner);
    }

    /**
     * Returns the prefix that a pattern must have to see a topic; empty for the topics of
     * applications.
     */
    public static String realm(String topic) {
        if (topic.startsWith(Taxonomy.FUNCTION_EVENTS)) {
            return Taxonomy.FUNCTION_EVENTS;
        }
        if (topic.startsWith(Taxonomy.ENTRY_EVENTS)) {
            return Taxonomy.ENTRY_EVENTS;
        }
        return topic.startsWith(TopicName.CONTROL_PREFIX) ? TopicName.CONTROL_PREFIX : "";
    }

    public Set<TopicPattern> patterns() {
        Set<TopicPattern> all = new LinkedHashSet<>();
        all.add(first);
        all.addAll(Arrays.asList(more));
        return all;
    }

    public boolean matches(TopicName topic) {
        if (topic.value().startsWith(TemporaryTopics.PREFIX)) {
            return false;
        }
        boolean isControl = topic.isControl();
        if (!isControl && first.matches(topic)) {
            return true;
        }
        for (TopicPattern pattern : isControl ? control : more) {
            if (pattern.matches(topic)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether events of the node may match. */
    public boolean seesControl() {
        return control.length > 0;
    }

    /** Returns whether a topic that the router has matched is visible to this subscription. */
    boolean sees(TopicName topic) {
        return !topic.isControl() || matches(topic);
    }

    /** Returns the topic if the set is a single pattern without wildcards. */
    public Optional<TopicName> literalTopic() {
        return more.length == 0 && first.isLiteral()
                ? Optional.of(TopicName.of(first.value()))
                : Optional.empty();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PatternSet that && patterns().equals(that.patterns());
    }

    @Override
    public int hashCode() {
        return patterns().hashCode();
    }
}
