package io.mpreg.engine.topic;

import java.util.function.Consumer;

/**
 * Values registered under patterns and looked up by topic.
 *
 * <p><b>Threads.</b> Thread-safe. A change never blocks a match. A match finds every value that is
 * registered throughout; it may or may not see concurrent changes.
 *
 * @param <V> the values, compared by {@code equals}
 */
public interface TopicTable<V> {

    /** Registers a value under a pattern; returns false if it was already there. */
    boolean add(TopicPattern pattern, V value);

    /** Removes a value from a pattern; returns false if it was not there. */
    boolean remove(TopicPattern pattern, V value);

    /** Passes each value to the sink, once per matching pattern. Allocates nothing. */
    void values(TopicName topic, Consumer<? super V> sink);

    /** Returns whether any pattern matches a topic. */
    boolean matches(TopicName topic);

    /**
     * Drops the references to removed values, except those that a running match may still see.
     * Otherwise the last few stay referenced until the table changes again.
     */
    void reclaim();
}
