package io.mpreg.engine.session.queue;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.spi.client.LeaseSink;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.NodeLease;
import io.mpreg.engine.queue.spi.client.NodeTakes;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.transport.Outgoing;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * One consumer of a session with its unsettled deliveries. The prefetch bounds them; of a pull
 * consumer's, only the latest are remembered.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class ConsumerFeed implements DeliverySink<NodeDelivery> {

    private static final Logger LOG = System.getLogger(ConsumerFeed.class.getName());

    /** Limit of remembered deliveries, as a multiple of the prefetch. */
    private static final int REMEMBERED = 4;

    private static final int UNKNOWN_PREFETCH = 1024;

    final SessionCore session;
    private final String id;
    final boolean autoAck;
    private final boolean longPauses;
    private final Map<String, ConsumerFeed> consumers;
    private final Map<String, ConsumerFeed> index;
    private final FeedLeases leases;
    private volatile boolean live = true;
    private @Nullable MpregException failure;

    // Guarded by this.
    private @Nullable NodeConsumer consumer;
    private @Nullable ArrayDeque<Outgoing> held = new ArrayDeque<>(2);
    private final Map<String, NodeDelivery> unsettled = new LinkedHashMap<>();
    private final DeliveryWindow<Outgoing> window;
    private long prefetch = UNKNOWN_PREFETCH;
    private int mostAhead;
    private @Nullable FeedTakes takes;
    private int sweepAt = UNKNOWN_PREFETCH;

    /**
     * Creates a feed.
     *
     * @param consumers the session's feeds by consumer id
     */
    ConsumerFeed(
            SessionCore session,
            String id,
            boolean autoAck,
            boolean longPauses,
            Map<String, ConsumerFeed> consumers,
            SessionDeliveries deliveries) {
        this.session = session;
        this.id = id;
        this.autoAck = autoAck;
        this.longPauses = longPauses;
        this.consumers = consumers;
        this.index = deliveries.singles;
        this.leases = new FeedLeases(deliveries.leases, this::remember);
        this.window = new DeliveryWindow<>(session.host().settings().windowBytes());
    }

    void attach(NodeConsumer made, int limit) {
        synchronized (this) {
            consumer = made;
            prefetch = limit > 0 ? limit : prefetch;
        }
        made.ended()
                .whenComplete(
                        (none, why) -> {
                            if (why instanceof MpregException known) {
                                ended(known);
                            }
                        });
    }

    void attach(NodeTakes made) {
        synchronized (this) {
            takes = new FeedTakes(this, made);
        }
        attach(made.consumer(), (ConsumerSpec.MAX_PREFETCH + 1) / REMEMBERED);
    }

    /** Returns the takes of a pull consumer, or refuses the request of another. */
    synchronized FeedTakes takes() {
        if (takes == null) {
            throw MpregRequestException.field(
                    "consumer",
                    "'" + id + "' gets its deliveries unasked; start one with queue.pull");
        }
        return takes;
    }

    /** Forgets the deliveries that have timed out, which no prefetch keeps few. */
    void sweep() {
        List<String> over;
        synchronized (this) {
            if (unsettled.size() < sweepAt) {
                return;
            }
            over =
                    unsettled.entrySet().stream()
                            .filter(one -> one.getValue().isSettled())
                            .map(Map.Entry::getKey)
                            .toList();
            over.forEach(unsettled::remove);
            sweepAt = Math.max(UNKNOWN_PREFETCH, 2 * unsettled.size());
        }
        over.forEach(index::remove);
    }

    String id() {
        return id;
    }

    /** Returns whether the client still wants deliveries. */
    boolean isLive() {
        return live;
    }

    /*
     * Handles the deletion of the queue. The notice follows the last delivery.
     */
    private void ended(MpregException why) {
        synchronized (this) {
            failure = why;
            if (held != null) {
                return;
            }
        }
        notifyEnded(why);
    }

    private void notifyEnded(MpregException why) {
        forget();
        session.send(new ConsumerEnded(this, why), false);
    }

    /**
     * Makes the consumer unknown once its end is written. An earlier refusal of a request would
     * overtake that notice, because replies go before pushes.
     */
    void endWritten() {
        consumers.remove(id, this);
    }

    /** Starts sending deliveries. Called once the reply to {@code queue.consume} is queued. */
    void open() {
        synchronized (this) {
            // The lock keeps new deliveries behind these.
            Outgoing push;
            while (held != null && (push = held.pollFirst()) != null) {
                if (window.admits(push)) {
                    session.send(push, false);
                }
            }
            held = null;
        }
        refill();
        MpregException why;
        synchronized (this) {
            why = failure;
        }
        if (why != null) {
            notifyEnded(why);
        }
    }

    CompletionStage<Boolean> readAhead(int deliveries) {
        NodeConsumer to;
        synchronized (this) {
            refusePull();
            // Deliveries of a larger size may still be unsettled.
            mostAhead = Math.max(mostAhead, deliveries);
            to = consumer;
        }
        return to == null ? CompletableFuture.completedFuture(false) : to.readAhead(deliveries);
    }

    private void refusePull() {
        if (takes != null) {
            throw MpregRequestException.field(
                    "consumer", "'" + id + "' is a pull consumer; ask with queue.take");
        }
    }

    void allow(int deliveries) {
        Consumer to;
        synchronized (this) {
            refusePull();
            prefetch += deliveries;
            to = consumer;
        }
        if (to != null) {
            to.request(deliveries);
        }
    }

    @Override
    public boolean asksForLongPauses() {
        return longPauses;
    }

    @Override
    public void onDelivery(NodeDelivery delivery) {
        String handle = delivery.id();
        DeliveryPush push = new DeliveryPush(this, delivery, handle);
        boolean goes = false;
        boolean wanted;
        synchronized (this) {
            wanted = live;
            if (takes != null) {
                takes.delivered();
            }
            if (wanted && !autoAck) {
                remember(handle, delivery);
            }
            if (wanted && held != null) {
                held.add(push);
            } else if (wanted) {
                goes = window.admits(push);
            }
        }
        if (goes) {
            session.send(push, false);
        } else if (wanted) {
            delivery.unload();
            refill();
        } else {
            delivery.nack(Refusal.release());
        }
    }

    private synchronized long mostRemembered() {
        return (prefetch + mostAhead) * REMEMBERED;
    }

    private synchronized void remember(String handle, NodeDelivery delivery) {
        unsettled.put(handle, delivery);
        index.put(handle, this);
        if (unsettled.size() > mostRemembered()) {
            String forgotten = unsettled.keySet().iterator().next();
            unsettled.remove(forgotten);
            index.remove(forgotten);
        }
    }

    /* A delivery that has timed out must not displace one that the client can still settle. */
    private synchronized void remember(List<NodeDelivery> ofLease) {
        for (NodeDelivery delivery : ofLease) {
            if (!delivery.isSettled() || unsettled.size() < mostRemembered()) {
                remember(delivery.id(), delivery);
            }
        }
    }

    @Override
    public Optional<LeaseSink> leases() {
        return !autoAck && session.isBinary() && session.supports(Feature.BLOCKS)
                ? Optional.of(new LeaseSink(session.host().settings().maxFrame(), this::onLease))
                : Optional.empty();
    }

    private void onLease(NodeLease lease, byte[] frame) {
        if (push(lease, frame)) {
            leases.dissolveBeyond(mostRemembered());
        } else {
            lease.release();
        }
    }

    private boolean push(NodeLease lease, byte[] frame) {
        BlockPush push;
        boolean goes;
        synchronized (this) {
            if (!live) {
                return false;
            }
            push = new BlockPush(this, leases.add(lease), lease.places().cardinality(), frame);
            if (held != null) {
                held.add(push);
                return true;
            }
            goes = window.admits(push);
        }
        if (goes) {
            session.send(push, false);
        } else {
            refill();
        }
        return true;
    }

    /*
     * Sends waiting deliveries while the window has room.
     */
    private synchronized void refill() {
        Outgoing next;
        while (held == null && (next = window.next()) != null) {
            // A cancelled consumer's deliveries are released when the outbox discards them.
            session.send(next, false);
        }
    }

    /** Sends a message after the deliveries so far. It must report that it has {@link #left}. */
    synchronized void sendInOrder(Outgoing message) {
        if (window.admits(message)) {
            session.send(message, false);
        } else {
            refill();
        }
    }

    /** Records bytes that have left the outbox. */
    void left(int bytes) {
        if (window.left(bytes)) {
            refill();
        }
    }

    void forget(String delivery) {
        index.remove(delivery);
        take(delivery);
    }

    synchronized @Nullable NodeDelivery find(String delivery) {
        return unsettled.get(delivery);
    }

    synchronized @Nullable NodeDelivery take(String delivery) {
        return unsettled.remove(delivery);
    }

    /** Cancels the consumer. The client may still settle the deliveries it has received. */
    void close() {
        end(ConsumerEnd.CLOSED);
        leases.dissolveBeyond(0);
    }

    /** Ends the consumer and gives up its deliveries, after a disconnect or a replacement. */
    void abort() {
        end(session.isBroken() && !autoAck ? ConsumerEnd.CRASHED : ConsumerEnd.LOST);
        forget();
    }

    private void end(ConsumerEnd how) {
        NodeConsumer ending;
        synchronized (this) {
            live = false;
            ending = consumer;
        }
        if (ending != null) {
            ending.end(how);
        }
    }

    /** Forgets the unsettled deliveries. */
    void forget() {
        leases.forget();
        List<String> gone;
        synchronized (this) {
            gone = List.copyOf(unsettled.keySet());
            unsettled.clear();
        }
        gone.forEach(index::remove);
    }

    /** Returns whether all deliveries are settled. */
    synchronized boolean isSettled() {
        return unsettled.values().stream().allMatch(NodeDelivery::isSettled);
    }

    /** Aborts and logs any failure. Returns true, for use with {@code removeIf}. */
    boolean abortQuietly() {
        try {
            abort();
        } catch (RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "consumer " + LogText.of(id) + " failed to close",
                    LogText.of(e));
        }
        return true;
    }
}
