package io.mpreg.ejb.session;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.network.ClusterTickets;
import io.mpreg.network.TicketPort;
import io.mpreg.network.User;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Issues tickets while the node is running.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
@ApplicationScoped
public class TicketIssuer implements TicketPort {

    private volatile @Nullable ClusterTickets tickets;

    /** Starts issuing tickets. */
    public void open(ClusterTickets from) {
        tickets = from;
    }

    /** Stops issuing tickets and invalidates the unused ones. */
    public void shut() {
        tickets = null;
    }

    @Override
    public String issue(User user) {
        return opened().issue(user);
    }

    @Override
    public Duration lifetime() {
        return opened().lifetime();
    }

    @Override
    public Optional<User> redeem(String ticket) {
        ClusterTickets from = tickets;
        return from == null ? Optional.empty() : from.redeem(ticket);
    }

    @Override
    public Optional<User> redeemOwn(String ticket) {
        ClusterTickets from = tickets;
        return from == null ? Optional.empty() : from.redeemOwn(ticket);
    }

    private ClusterTickets opened() {
        ClusterTickets from = tickets;
        if (from == null) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE, "the node is starting or stopping; try again");
        }
        return from;
    }
}
