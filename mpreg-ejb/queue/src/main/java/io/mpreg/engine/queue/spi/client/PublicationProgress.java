package io.mpreg.engine.queue.spi.client;

import io.mpreg.engine.topic.QueueKind;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The receivers that have a committed publication. Its second phase leaves them out, also when it
 * is repeated.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class PublicationProgress {

    private final Set<String> queues = ConcurrentHashMap.newKeySet();
    private volatile boolean allNames;
    private volatile boolean published;

    /** Notes that a queue has the message, or wants none. */
    public void reached(String queue) {
        queues.add(queue);
    }

    /** Notes that an earlier first phase has written to the names, of which no list is left. */
    public void reachedNames() {
        allNames = true;
    }

    /** Returns whether a name or a link queue still needs its copy. */
    public boolean lacks(String queue) {
        return !queues.contains(queue) && !(allNames && isName(queue));
    }

    /** Returns whether any name has its copy. */
    public boolean hasNames() {
        return allNames || queues.stream().anyMatch(PublicationProgress::isName);
    }

    /**
     * Returns whether a queue is that of a name which a first phase writes to. The events for
     * workflows are left to the second phase, because a workflow that the same commit starts
     * ignores an event from before its start.
     */
    public static boolean isName(String queue) {
        QueueKind kind = QueueKind.of(queue);
        return kind.isSubscription() && kind != QueueKind.AWAITED_EVENTS;
    }

    /** Notes whether the live subscribers have had the message. */
    public void published(boolean done) {
        published = done;
    }

    /** Returns whether no receiver is known to have the message. */
    public boolean isUntouched() {
        return !published && !allNames && queues.isEmpty();
    }

    public boolean isPublished() {
        return published;
    }
}
