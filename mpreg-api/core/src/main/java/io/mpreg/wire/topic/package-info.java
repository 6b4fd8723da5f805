/**
 * The operations on subscriptions and topics. The node and the remote client share them. Start at
 * {@link io.mpreg.wire.topic.TopicForms}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.topic;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
