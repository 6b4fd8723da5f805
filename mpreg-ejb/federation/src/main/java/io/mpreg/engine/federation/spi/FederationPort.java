package io.mpreg.engine.federation.spi;

import io.mpreg.api.Guarantee;
import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.FederationStatus;
import io.mpreg.api.route.Explanation;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.transport.spi.Channel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * A node's federation, as sockets and operations see it. The callers check permissions.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public interface FederationPort {

    /** Lets this node dial and accept links whenever it is the active gateway. */
    void start(LinkDialler dialler);

    /**
     * Takes a socket that another cluster has opened. The handshake may refuse and close it.
     *
     * @param principal the user that the container has authenticated; empty on an open node
     */
    LinkListener accept(Channel channel, String principal);

    /** Returns the state without blocking. Another node's counts may be a heartbeat old. */
    FederationStatus status();

    /** Returns the cluster's rules in the order in which they apply. */
    List<FederationRule> rules();

    /**
     * Adds or replaces a rule on all nodes, and returns whether its id is new. May block.
     *
     * @throws io.mpreg.api.MpregRequestException if it is invalid, could circle, or has the id of a
     *     configured rule
     */
    boolean put(FederationRule rule);

    /** Throws if {@link #put} would refuse a rule. May block. */
    void check(FederationRule rule);

    /** Removes a rule that {@link #put} has added; returns false if there is none. May block. */
    boolean remove(String id);

    /** Returns the active gateway's graph and routes. May block. */
    FederationPlan plan();

    /** Ends the link to a neighbour and keeps it down, or lets it connect again. May block. */
    void breaker(String cluster, boolean open);

    /**
     * Returns the step that opens this node's link queue for the cluster that a link queue of a
     * backup was for, and yields its name; it may block. Empty if that is this cluster.
     */
    Optional<Supplier<String>> successorOf(String linkQueue);

    /** Adds the other clusters to the explanation of a route. */
    Explanation explain(Explanation local, MessageKind kind, Guarantee guarantee);

    /** Sets the context in which arrivals are delivered; it gathers the output to sessions. */
    void receiveIn(Executor context);

    /** Ends the links. The link queues still take messages, which leave after the next start. */
    void close();

    /** Leaves the links to another gateway before this node stops, or takes that back. */
    void leaving(boolean now);
}
