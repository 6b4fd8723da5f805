package io.mpreg.engine.rpc.archive;

import java.util.HashMap;
import java.util.Map;

/**
 * The amounts that several users have of one limit. Each is charged its own amount and three
 * quarters of the others'. So one alone can fill the limit, the others then still have a quarter of
 * it, and all together stay below four thirds.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Shares {
    private final Map<String, Long> amounts = new HashMap<>();
    private long total;

    /** Books an amount, or releases a negative one. */
    public synchronized void add(String user, long amount) {
        total += amount;
        amounts.merge(user, amount, Long::sum);
        amounts.remove(user, 0L);
    }

    /** Returns the amount that a user has to compare with the limit. */
    public synchronized long charge(String user) {
        long own = amounts.getOrDefault(user, 0L);
        return own + (total - own) * 3 / 4;
    }

    /** Returns the part of the total that a new user is not charged. */
    public synchronized long spare() {
        return total - total * 3 / 4;
    }

    public synchronized long total() {
        return total;
    }
}
