/**
 * Publications and subscriptions over a connection. The protocol client uses it. Start at {@link
 * io.mpreg.client.topic.RemoteTopics}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.client.topic;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
