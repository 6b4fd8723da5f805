package io.mpreg.engine.session.queue;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.transport.Outgoing;
import io.mpreg.engine.transport.SizeEstimate;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.bin.StreamMark;
import io.mpreg.wire.json.JsonWriter;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One consumer of a session with its unsettled deliveries, which the prefetch bounds.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class ConsumerFeed implements DeliverySink<NodeDelivery> {

    private static final Logger LOG = System.getLogger(ConsumerFeed.class.getName());

    /** Limit of remembered deliveries, as a multiple of the prefetch. */
    private static final int REMEMBERED = 4;

    private static final int UNKNOWN_PREFETCH = 1024;

    private final SessionCore session;
    private final String id;
    private final boolean autoAck;
    private final Map<String, ConsumerFeed> consumers;
    private final Map<String, ConsumerFeed> index;
    private volatile boolean live = true;
    private @Nullable MpregException failure;

    // Guarded by this.
    private @Nullable NodeConsumer consumer;
    private @Nullable ArrayDeque<DeliveryPush> held = new ArrayDeque<>(2);
    private final Map<String, NodeDelivery> unsettled = new LinkedHashMap<>();
    private final DeliveryWindow<DeliveryPush> window;
    private long prefetch = UNKNOWN_PREFETCH;

    /**
     * Creates a feed.
     *
     * @param consumers the session's feeds by consumer id
     * @param index the session's feeds by delivery id
     */
    ConsumerFeed(
            SessionCore session,
            String id,
            boolean autoAck,
            Map<String, ConsumerFeed> consumers,
            Map<String, ConsumerFeed> index) {
        this.session = session;
        this.id = id;
        this.autoAck = autoAck;
        this.consumers = consumers;
        this.index = index;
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
        consumers.remove(id, this);
        forget();
        session.send(new ConsumerEnded(this, why), false);
    }

    /** Starts sending deliveries. Called once the reply to {@code queue.consume} is queued. */
    void open() {
        synchronized (this) {
            // The lock keeps new deliveries behind these.
            DeliveryPush push;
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

    void allow(int deliveries) {
        Consumer to;
        synchronized (this) {
            prefetch += deliveries;
            to = consumer;
        }
        if (to != null) {
            to.request(deliveries);
        }
    }

    @Override
    public void onDelivery(NodeDelivery delivery) {
        String handle = delivery.id();
        DeliveryPush push = new DeliveryPush(this, delivery, handle);
        String forgotten = null;
        boolean goes = false;
        boolean wanted;
        synchronized (this) {
            wanted = live;
            if (wanted && !autoAck) {
                unsettled.put(handle, delivery);
                index.put(handle, this);
                if (unsettled.size() > prefetch * REMEMBERED) {
                    forgotten = unsettled.keySet().iterator().next();
                    unsettled.remove(forgotten);
                }
            }
            if (wanted && held != null) {
                held.add(push);
            } else if (wanted) {
                goes = window.admits(push);
            }
        }
        if (forgotten != null) {
            index.remove(forgotten);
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

    /*
     * Sends waiting deliveries while the window has room.
     */
    private synchronized void refill() {
        DeliveryPush next;
        while (held == null && (next = window.next()) != null) {
            // A cancelled consumer's deliveries are released when the outbox discards them.
            session.send(next, false);
        }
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

    private static final class DeliveryPush implements Outgoing {

        private static final int ENVELOPE = 260;

        private final ConsumerFeed feed;
        private final NodeDelivery delivery;
        private final String handle;
        private final int size;
        private final boolean buffered;
        private volatile boolean written;

        DeliveryPush(ConsumerFeed feed, NodeDelivery delivery, String handle) {
            this.handle = handle;
            this.feed = feed;
            this.delivery = delivery;
            this.buffered = delivery.buffer();
            this.size =
                    ENVELOPE
                            + delivery.queue().length()
                            + SizeEstimate.of(delivery.payload())
                            + SizeEstimate.of(delivery.headers().values());
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public boolean isWanted() {
            return feed.live;
        }

        @Override
        public void write(JsonWriter out) {
            written = true;
            out.begin()
                    .field("op", "delivery")
                    .field("consumer", feed.id)
                    .field("queue", delivery.queue())
                    .field("delivery", handle)
                    .field("messageId", delivery.messageId().toString())
                    .field("topic", delivery.topic().orElse(null))
                    .field("payload", Payloads.toFrame(delivery.payload()))
                    .field("headers", delivery.headers().values())
                    .field("attempt", delivery.attempt())
                    .field(
                            "timestamp",
                            feed.session.host().timestamps().text(delivery.timestamp()));
            StreamMark mark = StreamMark.of(delivery);
            if (mark != null) {
                out.field("offset", mark.offset()).field("epoch", mark.epoch());
                if (mark.missed() > 0) {
                    out.field("missed", mark.missed());
                }
            }
            if (buffered) {
                out.field("receipt", true);
            }
            out.end();
        }

        @Override
        public void write(BinaryWriter out) {
            written = true;
            StreamMark mark = StreamMark.of(delivery);
            QueueCodec.delivery(
                    out,
                    new QueueCodec.Pushed(
                            feed.id,
                            delivery.queue(),
                            handle,
                            delivery.messageId(),
                            delivery.topic(),
                            delivery.payload(),
                            delivery.headers(),
                            delivery.attempt(),
                            delivery.timestamp(),
                            mark != null && feed.session.supports(Feature.STREAMS) ? mark : null,
                            awaitsReceipt()));
        }

        /* Other clients do not tell when their listeners are free. */
        private boolean awaitsReceipt() {
            return buffered && feed.session.supports(Feature.RECEIPTS);
        }

        @Override
        public void completed() {
            if (written) {
                delivery.unload();
            }
            if (feed.window.left(size)) {
                feed.refill();
            }
            if (!written) {
                // The consumer was cancelled, and the client never saw this delivery.
                feed.index.remove(handle);
                feed.take(handle);
                delivery.nack(Refusal.release());
            } else if (feed.autoAck) {
                delivery.ack()
                        .exceptionally(
                                failure -> {
                                    LOG.log(
                                            Level.DEBUG,
                                            "auto-ack failed; the message will be redelivered",
                                            LogText.of(failure));
                                    return false;
                                });
            } else if (buffered && !awaitsReceipt()) {
                delivery.passed();
            }
        }
    }
}
