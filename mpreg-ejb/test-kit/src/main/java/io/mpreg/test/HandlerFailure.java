package io.mpreg.test;

/**
 * A failure of application code that a node has called, such as a consumer or a subscriber.
 *
 * @param node the id of the node
 * @param handler the name of the method, or the queue, pattern or lock of a listener
 * @param cause the original exception
 * @since 0.3
 */
public record HandlerFailure(String node, String handler, Throwable cause) {
    @Override
    public String toString() {
        return handler + " has failed on node '" + node + "': " + cause;
    }
}
