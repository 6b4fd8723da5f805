package io.mpreg.engine.route;

import io.mpreg.engine.topic.TopicName;
import java.util.Optional;

/**
 * An interest that denies receivers the topics for which it is registered.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Its answers must not change while it is
 * registered; register a new rule instead.
 */
public interface AccessRule extends Interest {

    @Override
    default InterestKind kind() {
        return InterestKind.ACCESS_RULE;
    }

    /** Returns the human-readable reason for denying a receiver a topic; empty if it is allowed. */
    Optional<String> denies(TopicName topic, Interest receiver);
}
