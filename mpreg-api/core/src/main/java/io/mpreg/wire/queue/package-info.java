/**
 * The operations of queues and consumers, with the forms of their requests and replies. Client and
 * node share them. Start at {@link io.mpreg.wire.queue.QueueForms}.
 */
@NullMarked
package io.mpreg.wire.queue;

import org.jspecify.annotations.NullMarked;
