/**
 * Subscriptions, groups, and delivery to listeners. The exchange creates subscribers, and the
 * router hands messages to them. Start at {@link io.mpreg.engine.pubsub.deliver.Subscriber}.
 */
@NullMarked
package io.mpreg.engine.pubsub.deliver;

import org.jspecify.annotations.NullMarked;
