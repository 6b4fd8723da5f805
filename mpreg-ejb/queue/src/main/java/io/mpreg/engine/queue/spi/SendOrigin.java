package io.mpreg.engine.queue.spi;

/**
 * The node that keeps a send until it is confirmed.
 *
 * @param node its id; empty for this node
 * @param repeat true if an earlier attempt may have stored the message
 */
public record SendOrigin(String node, boolean repeat) {
    /** A first attempt from this node. */
    public static final SendOrigin HERE = new SendOrigin("", false);
}
