package io.mpreg.bench.topics;

/** A matcher of topics, as far as the measurement needs one. */
public interface TopicIndex {

    /** Its name on the result lines. */
    String name();

    /** A pattern of our grammar in its own form. */
    Object pattern(String pattern);

    /** A topic of our grammar in its own form. */
    Object topic(String topic);

    /** Registers a subscriber under a pattern. */
    void add(Object pattern, String subscriber) throws Throwable;

    /** Removes a subscriber from a pattern. */
    void remove(Object pattern, String subscriber) throws Throwable;

    /** Returns the number of subscribers of a topic. */
    int match(Object topic) throws Throwable;
}
