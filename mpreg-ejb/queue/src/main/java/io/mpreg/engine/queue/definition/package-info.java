/**
 * The queues of a cluster as the registry defines them: their homes, settings, groups and bindings.
 * The directory and the replicas read them. Start at {@link
 * io.mpreg.engine.queue.definition.QueueDefinitions}.
 */
@NullMarked
package io.mpreg.engine.queue.definition;

import org.jspecify.annotations.NullMarked;
