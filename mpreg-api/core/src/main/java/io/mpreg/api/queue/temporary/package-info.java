/**
 * Queues that end with the client that made them. Used by applications, through {@link
 * io.mpreg.api.queue.QueueClient#createTemporary}. Start at {@link
 * io.mpreg.api.queue.temporary.TemporaryQueue}.
 */
@NullMarked
package io.mpreg.api.queue.temporary;

import org.jspecify.annotations.NullMarked;
