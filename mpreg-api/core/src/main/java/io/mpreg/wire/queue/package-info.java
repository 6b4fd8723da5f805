/**
 * The operations of queues and consumers, with the forms of their requests and replies. Client and
 * node share them. Start at {@link io.mpreg.wire.queue.QueueForms}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.queue;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
