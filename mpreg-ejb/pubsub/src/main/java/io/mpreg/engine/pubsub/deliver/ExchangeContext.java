package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.NodeInfo;
import io.mpreg.engine.declaration.DeclaredTopics;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.pubsub.backlog.Sequencer;
import io.mpreg.engine.pubsub.buffer.BufferMemory;
import io.mpreg.engine.pubsub.event.ExchangeEvents;
import io.mpreg.engine.pubsub.event.SubscriptionEvents;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The services and state that all parts of one exchange share.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class ExchangeContext {

    private static final long MARKS_PER_MILLI = 1000;

    public final PubSubSettings settings;
    public final NodeInfo node;
    public final Platform platform;
    public final UlidSource ulids;
    public final Router router;
    public final Monitor monitor;
    public final BufferMemory bufferMemory;
    public final ExchangeEvents events;
    public final Sequencer sequencer = new Sequencer();
    public final BlockedOffers blockedOffers = new BlockedOffers(sequencer);
    public final Detours detours = new Detours();
    public final Prefilter prefilter;
    final SubscriberGroups groups;

    /** The last mark that any name has given to a message. */
    public final AtomicLong marks;

    /**
     * The applications that the patterns of persistent names belong to; empty without a registry.
     */
    public volatile Optional<DeclaredTopics> declared = Optional.empty();

    private volatile boolean closed;
    private volatile OtherNodes others = OtherNodes.NONE;

    /** Outcomes of the guaranteed publication being dispatched; guarded by the sequencer lock. */
    private @Nullable StorageOutcomes outcomes;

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
        this.prefilter = new Prefilter(router, sequencer);
        this.monitor = monitor;
        this.bufferMemory = new BufferMemory(memory, platform);
        this.events =
                new ExchangeEvents(
                        settings,
                        platform,
                        monitor,
                        new SubscriptionEvents(node, router, ulids, platform.clock()));
        this.groups = new SubscriberGroups(this);
        // So that a mark from before a restart acknowledges nothing.
        this.marks = new AtomicLong(platform.clock().millis() * MARKS_PER_MILLI);
    }

    /** Returns the outcomes of the guaranteed publication that this thread dispatches, or null. */
    public @Nullable StorageOutcomes outcomes() {
        return sequencer.isHeld() ? outcomes : null;
    }

    /** Sets the outcomes of the publication being dispatched. Needs the sequencer lock. */
    public void outcomes(@Nullable StorageOutcomes current) {
        outcomes = current;
    }

    OtherNodes others() {
        return others;
    }

    /** Connects subscriptions and groups to the other nodes. */
    public void join(OtherNodes nodes) {
        others = nodes;
    }

    /** Makes {@link #checkOpen} fail from now on. */
    public void close() {
        closed = true;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Refuses a request if the exchange is closed. */
    public void checkOpen() {
        if (closed) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
        }
    }
}
