package io.mpreg.engine.gate;

import io.mpreg.engine.time.Clock;
import io.mpreg.wire.text.LogText;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Counts all denials, and reports a limited number per second to the log and to a listener.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Denials {
    /** The action of a refused connection. */
    public static final String CONNECT = "connect";

    private static final System.Logger LOG = System.getLogger(Denials.class.getName());
    private static final long SECOND = 1_000_000_000;
    private static final int MAX_REPORTS = 200;
    private static final int MAX_REPORTS_PER_USER = 20;

    /**
     * One refused request or connection.
     *
     * @param user the user; empty if there is none
     * @param client the application or the address
     * @param action the word of the action, or {@link #CONNECT}
     * @param name the topic, name or operation; empty for a connection
     * @param reason the text that the client got
     */
    public record Denial(String user, String client, String action, String name, String reason) {}

    private final Clock clock;
    private final Map<String, LongAdder> counts = new ConcurrentHashMap<>();
    private final LongAdder unreported = new LongAdder();
    private final LongAdder limited = new LongAdder();
    private volatile Consumer<Denial> listener = denial -> {};

    // The reports of the current second. Guarded by this.
    private final Map<String, Integer> reportsByUser = new HashMap<>();
    private int reports;
    private long since;

    Denials(Clock clock) {
        this.clock = clock;
        this.since = clock.nanos();
    }

    /** Sets the listener, which must not block. */
    public void reportTo(Consumer<Denial> to) {
        listener = to;
    }

    /** Records a refused connection; the user is empty if unknown. */
    public void refusedConnection(String user, String address, String reason) {
        record(new Denial(user, address, CONNECT, "", reason));
    }

    void record(Caller caller, Action action, String name, String reason) {
        record(new Denial(caller.principal(), caller.application(), action.word(), name, reason));
    }

    void record(Denial denial) {
        counts.computeIfAbsent(denial.action, action -> new LongAdder()).increment();
        if (!mayReport(denial.user)) {
            unreported.increment();
            return;
        }
        LOG.log(
                System.Logger.Level.INFO,
                "refused a {0} of {1}: {2}",
                denial.action.equals(CONNECT) ? "connection" : "request",
                LogText.of(denial.client),
                LogText.of(denial.reason));
        listener.accept(denial);
    }

    private synchronized boolean mayReport(String user) {
        long now = clock.nanos();
        if (now - since >= SECOND) {
            since = now;
            reports = 0;
            reportsByUser.clear();
        }
        if (reports >= MAX_REPORTS
                || reportsByUser.merge(user, 1, Integer::sum) > MAX_REPORTS_PER_USER) {
            return false;
        }
        reports++;
        return true;
    }

    void countLimited() {
        limited.increment();
    }

    /** Returns the number of all denials. */
    public long count() {
        return counts.values().stream().mapToLong(LongAdder::sum).sum();
    }

    /** Returns the number of denials of one action. */
    public long count(String action) {
        LongAdder count = counts.get(action);
        return count == null ? 0 : count.sum();
    }

    /** Returns the number of denials that were only counted. */
    public long unreported() {
        return unreported.sum();
    }

    /** Returns the number of refusals for a rate or a share. */
    public long limited() {
        return limited.sum();
    }
}
