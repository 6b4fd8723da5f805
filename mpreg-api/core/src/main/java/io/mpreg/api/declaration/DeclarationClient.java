package io.mpreg.api.declaration;

/**
 * The declarations of the durable receivers that code registers. A declared receiver keeps
 * collecting while nobody reads it, refuses senders when it is full, and is removed by no default
 * time. Annotated methods declare theirs without this client.
 *
 * <pre>{@code
 * client.declarations().declare(DurableReceiver.group("invoices", "billing"));
 * }</pre>
 *
 * <p>A declaration belongs to its user, or without one to its application in the server. It lasts
 * until that owner removes it, or the receiver is deleted. No deployment ends it.
 *
 * <p><b>Threads.</b> Thread-safe. The methods block for the cluster.
 *
 * <p><b>Transactions.</b> The methods join none.
 *
 * @since 0.6
 */
public interface DeclarationClient {

    /**
     * Declares a receiver, which also ends its time as an orphan. A repetition changes nothing. A
     * missing group is created, and gets the messages from now on. The group of a stream never
     * expires, and is left as it is.
     *
     * @throws io.mpreg.api.MpregException {@code NOT_FOUND} if there is no such queue, or before
     *     the name's first subscription or the function's first registration with topics; {@code
     *     FORBIDDEN} if the caller may not be that receiver; {@code UNAVAILABLE} if a cluster
     *     without a majority would have to store it
     */
    void declare(DurableReceiver receiver);

    /**
     * Ends the caller's declaration. The receiver keeps its messages, and becomes an orphan unless
     * somebody else declares it.
     *
     * @return false if the caller had not declared it
     */
    boolean remove(DurableReceiver receiver);
}
