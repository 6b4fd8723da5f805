package io.mpreg.network;

import java.time.Duration;
import java.util.Optional;

/**
 * The service for single-use tickets, with which browsers authenticate a connection.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public interface TicketPort {

    /**
     * Issues a ticket for one connection of the user.
     *
     * @throws io.mpreg.api.MpregLimitException if too many tickets are unused
     * @throws io.mpreg.api.MpregUnavailableException if the node is starting or stopping
     */
    String issue(User user);

    Duration lifetime();

    /**
     * Redeems a ticket of any member of the cluster, and waits briefly for another member's answer.
     * Returns empty if the ticket is unknown, used or expired.
     *
     * @throws io.mpreg.api.MpregUnavailableException if the issuing member gives no answer
     */
    Optional<User> redeem(String ticket);

    /** Redeems a ticket of this node without blocking. Returns empty for any other. */
    Optional<User> redeemOwn(String ticket);
}
