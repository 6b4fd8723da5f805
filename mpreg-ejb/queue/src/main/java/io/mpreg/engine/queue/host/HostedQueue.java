package io.mpreg.engine.queue.host;

import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.queue.live.LiveQueue;

/** A queue in a store that this node writes to: its own, or that of a group which it leads. */
public record HostedQueue(QueueHome home, LiveQueue queue) {
    public long id() {
        return home.idOf(queue.definition());
    }

    /** Returns whether the queue takes requests, as far as it knows. */
    public boolean isOpen() {
        return !queue.isClosed() && !queue.isLeaving();
    }
}
