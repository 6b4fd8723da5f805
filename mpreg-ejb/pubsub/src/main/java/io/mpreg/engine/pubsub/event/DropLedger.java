package io.mpreg.engine.pubsub.event;

import io.mpreg.concurrent.RateLimit;
import io.mpreg.engine.pubsub.spi.Drop;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Counts dropped messages by reason, and remembers the most recent ones.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class DropLedger {

    private static final Logger LOG = System.getLogger(DropLedger.class.getName());

    private final int capacity;
    private final RateLimit warnings;
    private final Object lock = new Object();

    // Guarded by lock.
    private final Map<DropReason, Long> counts = new EnumMap<>(DropReason.class);
    private final ArrayDeque<DropChunk> last = new ArrayDeque<>();
    private int remembered;
    private long all;

    /** Creates a ledger that remembers the last {@code capacity} drops. */
    DropLedger(int capacity, Clock clock) {
        this.capacity = capacity;
        this.warnings = new RateLimit(Duration.ofSeconds(10), clock::nanos);
        for (DropReason reason : DropReason.values()) {
            counts.put(reason, 0L);
        }
    }

    /**
     * Records a non-empty chunk of drops and returns the total so far.
     *
     * @param owner supplies the subscription's owner for the log
     */
    long add(DropChunk drops, Supplier<SubscriptionOwner> owner) {
        long sum;
        synchronized (lock) {
            counts.merge(drops.reason(), (long) drops.size(), Long::sum);
            all += drops.size();
            sum = all;
            last.addLast(drops);
            remembered += drops.size();
            while (remembered - last.getFirst().size() >= capacity) {
                remembered -= last.removeFirst().size();
            }
        }
        if (drops.reason().isLoss() && warnings.allows()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "subscription ''{0}''{1} lost a message on ''{2}'' ({3}): {4}; {5} messages"
                            + " were dropped on this node so far",
                    LogText.of(drops.subscription()),
                    owner.get(),
                    drops.first().topic(),
                    drops.reason(),
                    drops.reason().text(),
                    sum);
        }
        return sum;
    }

    public Map<DropReason, Long> counts() {
        synchronized (lock) {
            return new EnumMap<>(counts);
        }
    }

    /** Returns the most recent drops, oldest first. */
    public List<Drop> last() {
        List<Drop> drops = new ArrayList<>();
        synchronized (lock) {
            last.forEach(chunk -> chunk.into(drops));
        }
        drops.sort(Comparator.comparingLong(Drop::millis));
        return List.copyOf(drops.subList(Math.max(0, drops.size() - capacity), drops.size()));
    }
}
