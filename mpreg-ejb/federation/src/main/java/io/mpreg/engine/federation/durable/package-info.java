/**
 * Guaranteed messages between clusters: link queues at the source, and ordered, deduplicated
 * arrival at the target. The carriers of the systems use them. Start at {@link
 * io.mpreg.engine.federation.durable.LinkQueues}.
 */
@NullMarked
package io.mpreg.engine.federation.durable;

import org.jspecify.annotations.NullMarked;
