/**
 * Messages of a queue on request: taking them, and browsing them page by page. Used by applications
 * through {@link io.mpreg.api.queue.QueueClient}. Start at {@link
 * io.mpreg.api.queue.pull.PullConsumer}.
 */
@NullMarked
package io.mpreg.api.queue.pull;

import org.jspecify.annotations.NullMarked;
