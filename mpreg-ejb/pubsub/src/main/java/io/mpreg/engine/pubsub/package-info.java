/**
 * Publish/subscribe, on a node and across its cluster. The node assembles it, and sessions publish
 * through it. Start at {@link io.mpreg.engine.pubsub.Exchange}.
 */
@NullMarked
package io.mpreg.engine.pubsub;

import org.jspecify.annotations.NullMarked;
