/**
 * The stored log, snapshot and attachments of a replica. The adapter to MicroRaft writes them.
 * Start at {@link io.mpreg.engine.consensus.log.ReplicaLog}.
 */
@NullMarked
package io.mpreg.engine.consensus.log;

import org.jspecify.annotations.NullMarked;
