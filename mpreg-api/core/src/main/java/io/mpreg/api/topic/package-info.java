/**
 * Publishing to topics and subscribing to patterns. Application developers use it. Start at {@link
 * io.mpreg.api.topic.TopicClient}.
 */
@NullMarked
package io.mpreg.api.topic;

import org.jspecify.annotations.NullMarked;
