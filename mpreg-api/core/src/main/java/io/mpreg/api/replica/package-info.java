/**
 * The placement of replicated queues in a cluster. Operators and their tools use it. Start at
 * {@link io.mpreg.api.replica.ReplicaClient}.
 */
@NullMarked
package io.mpreg.api.replica;

import org.jspecify.annotations.NullMarked;
