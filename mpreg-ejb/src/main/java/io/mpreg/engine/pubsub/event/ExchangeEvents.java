package io.mpreg.engine.pubsub.event;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.monitor.EventRun;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.pubsub.backlog.SequencedCounter;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * The counters of one exchange, and its reports to the monitor, the log and the control topics.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class ExchangeEvents {

    private static final long NANOS_PER_MILLI = 1_000_000;
    public final DropLedger drops;
    public final DropSweep sweep;
    final SharedDeliveryRuns told = new SharedDeliveryRuns();
    public final SubscriptionEvents notices;
    public final SequencedCounter published = new SequencedCounter();

    public final LongAdder delivered = new LongAdder();
    public final LongAdder failed = new LongAdder();
    public final LongAdder unreadable = new LongAdder();

    /** Messages that a durable name has in memory only, because its store did not take them. */
    public final LongAdder unsaved = new LongAdder();

    /** Paces the alerts about slow consumers. */
    private final RateLimit alerts;

    /** Paces the warnings about listeners that throw and executors that refuse. */
    public final RateLimit warnings;

    final Monitor monitor;
    final Clock clock;

    public ExchangeEvents(
            PubSubSettings settings,
            Platform platform,
            Monitor monitor,
            SubscriptionEvents notices) {
        this.monitor = monitor;
        this.clock = platform.clock();
        this.notices = notices;
        this.drops = new DropLedger(settings.dropLedger(), clock);
        this.sweep = new DropSweep(platform);
        this.alerts = new RateLimit(Duration.ofSeconds(1), clock);
        this.warnings = new RateLimit(Duration.ofSeconds(10), clock);
        monitor.counts(MpregSystem.PUBSUB, published::get);
    }

    /**
     * Tells the ledger, the monitor and, now and then, whoever listens to alerts of messages that a
     * subscription did not get; one at least.
     *
     * @param owner tells whose they were
     */
    public void dropped(DropRun drops, Supplier<SubscriptionOwner> owner) {
        long all = this.drops.add(drops, owner);
        if (drops.reason().isSlowness() && alerts.allows()) {
            notices.slow(drops, all, owner.get());
        }
        EventRun events = drops.events();
        long place = monitor.reserve(MpregSystem.PUBSUB, events.capacity());
        if (place >= 0) {
            monitor.place(place, events, drops.millis());
            monitor.countAll(events);
        } else if (monitor.watches(MpregSystem.PUBSUB)) {
            for (int i = 0; i < events.size(); i++) {
                monitor.record(events.event(i));
            }
        }
    }

    Event delivered(
            UnifiedMessage message, long now, boolean replayed, Map<String, String> details) {
        return event(
                DeliveryRecorder.TYPE, message, latency(message, now, replayed), true, details);
    }

    /** How long a message took until now, in nanoseconds. */
    static long latency(UnifiedMessage message, long now, boolean replayed) {
        return replayed ? 0 : Math.max(1, (now - message.timestamp()) * NANOS_PER_MILLI);
    }

    static Event event(
            String type,
            UnifiedMessage message,
            long latency,
            boolean success,
            Map<String, String> details) {
        return new Event(
                message.id(),
                correlation(message),
                type,
                MpregSystem.PUBSUB,
                null,
                message.topic(),
                latency,
                success,
                details);
    }

    /* The header, or the id itself, whose text is made only when somebody reads it. */
    public static Object correlation(UnifiedMessage message) {
        String given = message.headers().values().get(Headers.CORRELATION_ID);
        return given != null ? given : message.id();
    }
}
