/**
 * The frames between the node of a client and the owner of a queue. The other packages of {@code
 * queue.cluster} use them. Start at {@link io.mpreg.engine.queue.cluster.protocol.OwnerCodec}.
 */
@NullMarked
package io.mpreg.engine.queue.cluster.protocol;

import org.jspecify.annotations.NullMarked;
