package io.mpreg.engine.pubsub.persistent;

import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.name.SegmentEscape;
import java.nio.charset.StandardCharsets;

/**
 * A persistent name with its owner, and the names of its queues.
 *
 * @param owner as {@link Caller#owner} returns it
 */
record PersistentName(String owner, String name) {

    // Together within the length of a queue's name.
    private static final int MAX_OWNER = 50;
    private static final int MAX_NAME = 80;
    private static final int MAX_NODE = 40;
    private static final int DIGEST_LENGTH = 32;

    static PersistentName of(QueueSubscription subscription) {
        return new PersistentName(subscription.owner(), subscription.name());
    }

    PersistentName withoutVersion() {
        return new PersistentName(Caller.baseOwner(owner), name);
    }

    /** Returns the name of its first queue. */
    String queue() {
        return prefix(owner) + '.' + segment(name, MAX_NAME);
    }

    /** Returns the segments that the queues of an owner's names have in common. */
    static String prefix(String owner) {
        String who = owner.isEmpty() ? "anonymous" : owner.replaceFirst(" ", "-");
        return QueueSubscription.QUEUES + segment(who, MAX_OWNER);
    }

    /** Returns the name of a further queue, which an application's instance on a node creates. */
    String queue(String node, int attempt) {
        return queue() + '.' + segment(attempt == 1 ? node : node + '-' + attempt, MAX_NODE);
    }

    /* No escaped text begins with "%s". */
    private static String segment(String text, int max) {
        String escaped = SegmentEscape.segment(text);
        return escaped.length() <= max
                ? escaped
                : "%sha256="
                        + Sha256.hex(text.getBytes(StandardCharsets.UTF_8))
                                .substring(0, DIGEST_LENGTH);
    }
}
