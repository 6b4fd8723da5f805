package io.mpreg.engine.queue.live;

import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;

/**
 * The changes of one queue's definition. Each blocks until it is stored, and in a cluster until it
 * binds every node.
 */
public interface QueueEditor {
    /** Returns the user or application that made the queue; empty for none. */
    String maker();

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

    /** Deletes the queue with its messages; returns false if it is gone already. */
    boolean delete();
}
