/**
 * The bytes of pub/sub between nodes. Only the enclosing package uses them. Start at {@link
 * io.mpreg.engine.pubsub.cluster.protocol.TopicCodec}.
 */
@NullMarked
package io.mpreg.engine.pubsub.cluster.protocol;

import org.jspecify.annotations.NullMarked;
