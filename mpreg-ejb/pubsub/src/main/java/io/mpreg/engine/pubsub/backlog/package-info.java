/**
 * The order of publications, and the recent ones that are retained for replay. Publishers append,
 * and new subscriptions read. Start at {@link io.mpreg.engine.pubsub.backlog.Sequencer}.
 */
@NullMarked
package io.mpreg.engine.pubsub.backlog;

import org.jspecify.annotations.NullMarked;
