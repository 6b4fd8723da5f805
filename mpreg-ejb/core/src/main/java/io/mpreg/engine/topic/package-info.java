/**
 * Topics, patterns and the rules that match them. Every system of the engine uses them. Start at
 * {@link io.mpreg.engine.topic.TopicName}.
 */
@NullMarked
package io.mpreg.engine.topic;

import org.jspecify.annotations.NullMarked;
