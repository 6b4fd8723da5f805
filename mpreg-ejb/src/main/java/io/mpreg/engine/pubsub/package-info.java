/**
 * Publish/subscribe on one node. The node assembles it, and sessions publish through it. Start at
 * {@link io.mpreg.engine.pubsub.Exchange}.
 */
@NullMarked
package io.mpreg.engine.pubsub;

import org.jspecify.annotations.NullMarked;
