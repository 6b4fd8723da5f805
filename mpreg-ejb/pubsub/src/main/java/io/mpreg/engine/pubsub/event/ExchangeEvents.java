package io.mpreg.engine.pubsub.event;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.concurrent.RateLimit;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.monitor.EventChunk;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.pubsub.backlog.SequencedCounter;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.List;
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
    final SharedDeliveryChunks sharedChunks = new SharedDeliveryChunks();
    public final SubscriptionEvents controlEvents;
    public final SequencedCounter published = new SequencedCounter();

    public final LongAdder delivered = new LongAdder();
    public final LongAdder failed = new LongAdder();
    public final LongAdder unreadable = new LongAdder();

    /** Messages that a persistent name has missed, because its queue could not store them. */
    public final LongAdder unsaved = new LongAdder();

    /** Limits alerts about slow consumers. */
    private final RateLimit alerts;

    /** Limits warnings about failing listeners, executors and stores. */
    public final RateLimit warnings;

    final Monitor monitor;
    final Clock clock;
    private volatile PatternCounts[] patterns = {};

    public ExchangeEvents(
            PubSubSettings settings,
            Platform platform,
            Monitor monitor,
            SubscriptionEvents controlEvents) {
        this.monitor = monitor;
        this.clock = platform.clock();
        this.controlEvents = controlEvents;
        this.drops = new DropLedger(settings.dropLedger(), clock);
        this.sweep = new DropSweep(platform);
        this.alerts = new RateLimit(Duration.ofSeconds(1), clock::nanos);
        this.warnings = new RateLimit(Duration.ofSeconds(10), clock::nanos);
        monitor.counts(MpregSystem.PUBSUB, published::get);
    }

    /**
     * Reports a non-empty chunk of drops to the ledger and the monitor, and raises a rate-limited
     * alert.
     *
     * @param owner supplies the subscription's owner
     */
    public void dropped(DropChunk drops, Supplier<SubscriptionOwner> owner) {
        long all = this.drops.add(drops, owner);
        for (PatternCounts counts : patterns) {
            counts.dropped(drops);
        }
        if (drops.reason().isSlowness() && alerts.allows()) {
            controlEvents.slow(drops, all, owner.get());
        }
        EventChunk events = drops.events();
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

    /** Returns the latency of a message in nanoseconds; 0 for a replayed one. */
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

    /*
     * Returns the correlation header, or else the message id, which is formatted only on demand.
     */
    public static Object correlation(UnifiedMessage message) {
        String given = message.headers().values().get(Headers.CORRELATION_ID);
        return given != null ? given : message.id();
    }

    /** Counts the traffic on each of these patterns from now on. */
    public void countPatterns(List<TopicPattern> named) {
        patterns = named.stream().map(PatternCounts::new).toArray(PatternCounts[]::new);
    }

    /** Counts a publication. Needs the sequencer lock. */
    public void countPublished(TopicName topic) {
        published.add(1);
        for (PatternCounts counts : patterns) {
            counts.published(topic);
        }
    }

    boolean countsPatterns() {
        return patterns.length > 0;
    }

    void countByPattern(UnifiedMessage delivery) {
        for (PatternCounts counts : patterns) {
            counts.delivered(delivery.topic());
        }
    }

    void countByPattern(MessageBatch deliveries) {
        for (PatternCounts counts : patterns) {
            for (int i = 0; i < deliveries.count(); i++) {
                counts.delivered(deliveries.get(i).topic());
            }
        }
    }

    /** Reports the traffic in all, and by pattern. */
    public void report(MetricSink out) {
        sweep.flush();
        PatternCounts.report(out, "", published.get(), delivered.sum(), drops.counts());
        for (PatternCounts counts : patterns) {
            counts.report(out);
        }
    }
}
