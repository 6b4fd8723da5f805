/**
 * The queue and consumer operations of the client protocol. Sessions dispatch to them. Start at
 * {@link io.mpreg.engine.session.queue.QueueOperations}.
 */
@NullMarked
package io.mpreg.engine.session.queue;

import org.jspecify.annotations.NullMarked;
