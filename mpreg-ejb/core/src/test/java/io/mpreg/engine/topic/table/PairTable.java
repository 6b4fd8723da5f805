package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A topic table with the queries that tests need to compare it with a model. */
interface PairTable<V> {
    boolean add(TopicPattern pattern, V value);

    boolean remove(TopicPattern pattern, V value);

    boolean contains(TopicPattern pattern, V value);

    void match(TopicName topic, BiConsumer<? super TopicPattern, ? super V> sink);

    void values(TopicName topic, Consumer<? super V> sink);

    int count(TopicName topic);

    boolean matches(TopicName topic);

    long size();

    long patterns();

    void forEach(BiConsumer<? super TopicPattern, ? super V> sink);
}
