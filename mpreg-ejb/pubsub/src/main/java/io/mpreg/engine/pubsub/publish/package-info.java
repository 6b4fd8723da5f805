/**
 * The path from a publication to the router, with its guarantee and deduplication. The clients of
 * the exchange call it. Start at {@link io.mpreg.engine.pubsub.publish.Publisher}.
 */
@NullMarked
package io.mpreg.engine.pubsub.publish;

import org.jspecify.annotations.NullMarked;
