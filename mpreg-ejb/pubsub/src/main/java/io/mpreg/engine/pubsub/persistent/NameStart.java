package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.Ulid;
import java.util.Set;

/**
 * The contents of a name's queue when a listener begins.
 *
 * @param depth the number of messages
 * @param replays the number of the first ones that were published before the subscription
 * @param until the latest timestamp of these
 * @param past the ids of the messages that the subscription has put there, and that the queue may
 *     also have collected by itself
 */
record NameStart(long depth, long replays, long until, Set<Ulid> past) {

    static final NameStart EMPTY = new NameStart(0, 0, Long.MAX_VALUE, Set.of());
}
