package io.mpreg.engine.queue.host;

import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The changes of one queue's definition. Each blocks until it is stored, and in a cluster until it
 * binds every node.
 */
public interface QueueEditor {
    /** Returns the user or application that made the queue; empty for none. */
    String maker();

    StoredQueue definition();

    /** Adds a consumer group, unless the queue has it. */
    void addGroup(String group);

    /** Returns whether binding would change nothing. */
    boolean has(QueueBinding binding);

    /** Binds the queue, and returns whether that has changed anything. */
    boolean bind(QueueBinding binding);

    /**
     * Removes the bindings of the patterns, or all if none is given, and returns the patterns that
     * were bound.
     */
    List<String> unbind(List<TopicPattern> patterns);

    /** Changes the settings that a specification names, and returns all settings. */
    QueueSettings configure(QueueSpec spec);

    /** Makes a default number of retries count as not set. */
    void unsetRetries();

    /** Changes the durable name that a subscription queue collects for. */
    void resubscribe(UnaryOperator<QueueSubscription> change);

    /** Deletes the queue with its messages; returns false if it is gone already. */
    boolean delete();
}
