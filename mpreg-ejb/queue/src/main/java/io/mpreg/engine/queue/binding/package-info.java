/**
 * The bindings of a queue, and the interests by which the router finds them. Running queues and
 * their definitions use them. Start at {@link io.mpreg.engine.queue.binding.QueueBindings}.
 */
@NullMarked
package io.mpreg.engine.queue.binding;

import org.jspecify.annotations.NullMarked;
