package io.mpreg.jms.link;

import io.mpreg.jms.message.ObjectFilter;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * The options that a factory gives its connections.
 *
 * @param clientId the client id; null if the application may set one
 * @param prefetch the most messages that a consumer with a listener has, in hand or in advance
 * @param createQueues whether a missing queue is created on its first use
 */
public record ConnectionOptions(
        @Nullable String clientId, int prefetch, boolean createQueues, ObjectFilter objectFilter)
        implements Serializable {}
