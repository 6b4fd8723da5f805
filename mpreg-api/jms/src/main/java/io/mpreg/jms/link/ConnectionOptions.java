package io.mpreg.jms.link;

import io.mpreg.api.MpregRequestException;
import io.mpreg.jms.message.ObjectFilter;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * The options that a factory gives its connections.
 *
 * @param clientId the client id; null if the application may set one
 * @param prefetch the most messages that a consumer with a listener has, in hand or in advance
 * @param createQueues whether a missing queue is created on its first use
 * @param keepGroups whether a message group stays with one consumer, which may have several of its
 *     messages. If not, the queue delivers a group's next message only after the previous one
 */
public record ConnectionOptions(
        @Nullable String clientId,
        int prefetch,
        boolean createQueues,
        ObjectFilter objectFilter,
        boolean keepGroups)
        implements Serializable {

    /** The options of a factory on which none is set. */
    public static final ConnectionOptions DEFAULT =
            new ConnectionOptions(null, 32, true, ObjectFilter.DEFAULT, true);

    private static final int MAX_PREFETCH = 1000;

    public ConnectionOptions {
        if (prefetch < 1 || prefetch > MAX_PREFETCH) {
            throw MpregRequestException.field("prefetch", "it must be from 1 to " + MAX_PREFETCH);
        }
    }

    public ConnectionOptions clientId(@Nullable String id) {
        return new ConnectionOptions(id, prefetch, createQueues, objectFilter, keepGroups);
    }

    public ConnectionOptions prefetch(int messages) {
        return new ConnectionOptions(clientId, messages, createQueues, objectFilter, keepGroups);
    }

    public ConnectionOptions createQueues(boolean value) {
        return new ConnectionOptions(clientId, prefetch, value, objectFilter, keepGroups);
    }

    public ConnectionOptions objectFilter(ObjectFilter filter) {
        return new ConnectionOptions(clientId, prefetch, createQueues, filter, keepGroups);
    }

    public ConnectionOptions keepGroups(boolean value) {
        return new ConnectionOptions(clientId, prefetch, createQueues, objectFilter, value);
    }
}
