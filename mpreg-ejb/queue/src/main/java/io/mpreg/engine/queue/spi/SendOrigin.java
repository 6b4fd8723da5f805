package io.mpreg.engine.queue.spi;

import org.jspecify.annotations.Nullable;

/**
 * The node that keeps a send until it is confirmed.
 *
 * @param node its id; empty for this node
 * @param repeat true if an earlier attempt may have stored the message
 * @param stamp the key by which the queue recognises the send, if its source has given it one
 * @param fenced true if the queue refuses a stamp that is superseded
 */
public record SendOrigin(
        String node, boolean repeat, DedupeKey.@Nullable Stamped stamp, boolean fenced) {
    /** A first attempt from this node. */
    public static final SendOrigin HERE = new SendOrigin("", false);

    public SendOrigin(String node, boolean repeat) {
        this(node, repeat, null, false);
    }

    public SendOrigin with(DedupeKey.@Nullable Stamped key, boolean fences) {
        return key == null ? this : new SendOrigin(node, repeat, key, fences);
    }

    /** Returns whether this or any other node may have had the send before. */
    public boolean mayBeRepeated() {
        return repeat || (stamp != null && stamp.stamp().openTo() != 0);
    }
}
