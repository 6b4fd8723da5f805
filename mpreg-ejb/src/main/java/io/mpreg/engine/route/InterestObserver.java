package io.mpreg.engine.route;

import io.mpreg.engine.topic.TopicPattern;

/**
 * An observer of the interests of all nodes in a router. It is called on any thread, and must not
 * block.
 */
@FunctionalInterface
public interface InterestObserver {

    void changed(TopicPattern pattern, Interest interest, boolean added);
}
