package io.mpreg.engine.topic;

import java.util.function.Consumer;

/**
 * Who cares about which topics: values filed under patterns, found by topic.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; a match is never blocked by a change.
 * What was filed before a match began, and stays, is found; what changes meanwhile may be.
 *
 * @param <V> what is filed; compared by {@code equals}
 */
public interface TopicTable<V> {

    /**
     * Files a value under a pattern.
     *
     * @return false if it was there already
     */
    boolean add(TopicPattern pattern, V value);

    /**
     * Takes a value out from under a pattern.
     *
     * @return false if it was not there
     */
    boolean remove(TopicPattern pattern, V value);

    /**
     * Gives every value to the sink that is filed under a pattern that matches the topic, once for
     * each such pattern. Makes no garbage.
     */
    void values(TopicName topic, Consumer<? super V> sink);

    /** Whether any pattern matches a topic. */
    boolean matches(TopicName topic);

    /**
     * Drops the references to removed values, except those that a running match may still see.
     * Otherwise the last few stay referenced until the table changes again.
     */
    void reclaim();
}
