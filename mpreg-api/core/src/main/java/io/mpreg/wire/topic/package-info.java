/**
 * The operations on subscriptions and topics. The node and the remote client share them. Start at
 * {@link io.mpreg.wire.topic.TopicForms}.
 */
@NullMarked
package io.mpreg.wire.topic;

import org.jspecify.annotations.NullMarked;
