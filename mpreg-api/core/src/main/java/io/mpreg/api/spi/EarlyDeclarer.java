package io.mpreg.api.spi;

/**
 * A client of the node in this server, for an application that asks for queues and bindings before
 * the node has joined its cluster. The transaction client of a direct attachment implements it.
 *
 * @since 0.4
 */
public interface EarlyDeclarer {

    /**
     * Returns whether the node has been current with its cluster since its start, or serves alone.
     */
    boolean hasJoined();

    /**
     * Returns whether it has not known all bindings since its start, so that it cannot route by
     * topic.
     */
    boolean lacksBindings();

    /**
     * Keeps the node from delivering {@linkplain io.mpreg.api.transaction.EarlyOperations early}
     * messages, so that they find those queues and bindings.
     *
     * @return the action that lets them go; run it once
     */
    Runnable holdEarlyMessages();
}
