package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.monitor.EventRun;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.pubsub.backlog.SequencedCounter;
import io.mpreg.engine.pubsub.backlog.Sequencer;
import io.mpreg.engine.pubsub.buffer.BufferMemory;
import io.mpreg.engine.pubsub.event.DeliveryRecorder;
import io.mpreg.engine.pubsub.event.DropLedger;
import io.mpreg.engine.pubsub.event.DropRun;
import io.mpreg.engine.pubsub.event.DropSweep;
import io.mpreg.engine.pubsub.event.RateLimit;
import io.mpreg.engine.pubsub.event.SharedDeliveryRuns;
import io.mpreg.engine.pubsub.event.SubscriptionEvents;
import io.mpreg.engine.pubsub.event.SubscriptionOwner;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What everything in one exchange has in common.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class ExchangeContext {

    private static final long NANOS_PER_MILLI = 1_000_000;

    public final PubSubSettings settings;
    public final NodeInfo node;
    public final Platform platform;
    public final UlidSource ulids;
    public final Router router;
    public final Monitor monitor;
    public final BufferMemory holdings;
    public final DropLedger drops;
    public final DropSweep sweep;
    public final Sequencer sequencer = new Sequencer();
    public final BlockedOffers owed = new BlockedOffers(sequencer);
    public final SharedDeliveryRuns told = new SharedDeliveryRuns();
    final SubscriptionEvents notices;
    final SubscriberGroups groups;
    public final SequencedCounter published = new SequencedCounter();

    /** Learns who keeps the message that is on its way; null if nobody has to. Of the turn. */
    public @Nullable StorageOutcomes keeping;

    public final LongAdder delivered = new LongAdder();
    public final LongAdder failed = new LongAdder();
    public final LongAdder unreadable = new LongAdder();

    /** Messages that a durable name has in memory only, because its store did not take them. */
    public final LongAdder unsaved = new LongAdder();

    /** Paces the alerts about slow consumers. */
    final RateLimit alerts;

    /** Paces the warnings about listeners that throw and executors that refuse. */
    public final RateLimit warnings;

    public ExchangeContext(
            PubSubSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            Router router,
            Monitor monitor,
            MemoryBudget memory) {
        this.settings = settings;
        this.node = node;
        this.platform = platform;
        this.ulids = ulids;
        this.router = router;
        this.monitor = monitor;
        this.holdings = new BufferMemory(memory, platform);
        this.drops = new DropLedger(settings.dropLedger(), platform.clock());
        this.sweep = new DropSweep(platform);
        this.notices = new SubscriptionEvents(this);
        this.groups = new SubscriberGroups(this);
        this.alerts = new RateLimit(Duration.ofSeconds(1), platform.clock());
        this.warnings = new RateLimit(Duration.ofSeconds(10), platform.clock());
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

    public Event delivered(
            UnifiedMessage message, long now, boolean replayed, Map<String, String> details) {
        return event(
                DeliveryRecorder.TYPE, message, latency(message, now, replayed), true, details);
    }

    /** How long a message took until now, in nanoseconds. */
    public static long latency(UnifiedMessage message, long now, boolean replayed) {
        return replayed ? 0 : Math.max(1, (now - message.timestamp()) * NANOS_PER_MILLI);
    }

    public static Event event(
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
