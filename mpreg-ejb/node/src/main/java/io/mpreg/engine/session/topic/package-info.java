/**
 * The pub/sub operations of the client protocol, with flow control for subscriptions. Sessions
 * dispatch to them. Start at {@link io.mpreg.engine.session.topic.TopicOperations}.
 */
@NullMarked
package io.mpreg.engine.session.topic;

import org.jspecify.annotations.NullMarked;
