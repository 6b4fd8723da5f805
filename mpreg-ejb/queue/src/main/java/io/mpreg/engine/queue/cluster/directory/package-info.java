/**
 * The owner of each queue in a cluster, and the creation of names. Senders, consumers and moves ask
 * it. Start at {@link io.mpreg.engine.queue.cluster.directory.QueueDirectory}.
 */
@NullMarked
package io.mpreg.engine.queue.cluster.directory;

import org.jspecify.annotations.NullMarked;
