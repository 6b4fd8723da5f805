package io.mpreg.ejb.session;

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

    /** Redeems a ticket. Returns empty if it is unknown, used or expired. */
    Optional<User> redeem(String ticket);
}
