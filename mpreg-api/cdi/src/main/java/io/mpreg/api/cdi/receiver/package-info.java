/**
 * The treatment of a receiver's failed calls, which annotated methods and the listeners of the
 * injected client share. Applications do not use it. Start at {@link
 * io.mpreg.api.cdi.receiver.FailedDeliveries} for queues, and at {@link
 * io.mpreg.api.cdi.receiver.SubscriberCalls} for topics.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.receiver;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
