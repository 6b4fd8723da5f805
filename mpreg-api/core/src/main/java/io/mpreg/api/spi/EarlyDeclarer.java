package io.mpreg.api.spi;

/**
 * A client of the node in this server, for an application that asks for queues and bindings before
 * the node has joined its cluster. The transaction client of a direct attachment implements it.
 *
 * @since 0.4
 */
public interface EarlyDeclarer {

    /** The target of all messages by topic, which is no name of a queue. */
    String TOPICS = "#";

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
     * Returns whether a message to a queue, or to {@link #TOPICS}, has to follow the early
     * operations that wait.
     */
    boolean delays(String target);

    /**
     * Keeps the node from delivering {@linkplain io.mpreg.api.transaction.EarlyOperations early}
     * messages, so that consumers can attach first. It still creates the declared queues.
     *
     * @return the action that lets them go; run it once
     */
    Runnable holdEarlyMessages();
}
