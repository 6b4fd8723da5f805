package io.mpreg.engine.pubsub.backlog;

import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.route.UnifiedMessage;

/**
 * A message in the backlog.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class BacklogEntry {

    public final UnifiedMessage message;
    final long order;
    final int bytes;

    BacklogEntry(UnifiedMessage message, long order) {
        this.message = message;
        this.order = order;
        this.bytes = MessageWeight.of(message);
    }
}
