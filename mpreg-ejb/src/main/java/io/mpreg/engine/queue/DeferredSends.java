package io.mpreg.engine.queue;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.live.AtomicSends;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredNote;
import java.lang.System.Logger;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The queues as transactions use them: a send is first checked and given its capacity, and later
 * stored atomically with others. Transactions keep their own records in the same store, as notes.
 *
 * <p>Every message must have its id and an encoded payload.
 *
 * <p><b>Threads.</b> Thread-safe. Every method may block.
 */
public final class DeferredSends {
    /** The reference of a note that is not stored. */
    public static final long NO_NOTE = 0;

    /** The queue name of a message that matches no binding and becomes a dead letter. */
    static final String NO_QUEUE = "";

    private static final Logger LOG = System.getLogger(DeferredSends.class.getName());
    private final QueueEngine engine;
    private final QueueContext shared;
    private final TopicSender topics;
    private final AtomicSends atomic;
    private List<StoredNote> recovered;

    DeferredSends(
            QueueEngine engine,
            QueueContext shared,
            TopicSender topics,
            List<StoredNote> recovered) {
        this.engine = engine;
        this.shared = shared;
        this.topics = topics;
        this.atomic = new AtomicSends(shared);
        this.recovered = recovered;
    }

    /** A message and its room in a queue. Used by one thread at a time. */
    public static final class Reservation {
        private final String name;
        private final QueueMessage message;
        private final MessageContent content;

        /** The queue whose capacity is taken; null if none is. */
        private @Nullable LiveQueue queue;

        private Reservation(String name, QueueMessage message) {
            this.name = name;
            this.message = message;
            this.content =
                    new MessageContent(
                            message.topic(),
                            message.headers(),
                            (Payload) Objects.requireNonNull(message.payload()));
        }

        /** Returns the name of the queue. */
        public String name() {
            return name;
        }

        /** Gives the room back, unless the message was sent. */
        public void release() {
            if (queue != null) {
                queue.writer().releaseCapacity(content.size());
                queue = null;
            }
        }

        private Reservation take(@Nullable LiveQueue from, boolean forced) {
            if (from != null && from != queue) {
                release();
                if (forced) {
                    from.writer().forceCapacity(content.size());
                } else {
                    from.writer().reserveCapacity(content.size());
                }
                queue = from;
            }
            return this;
        }
    }

    /** Checks a send as a client's queue API does, and reserves its room. */
    public Reservation reserve(ClientContext context, String queue, QueueMessage message) {
        client(context).checkSend(queue, message);
        return reserveCopy(queue, message);
    }

    /**
     * Checks a send on the message's topic, and returns the names of the queues that the strategy
     * chooses.
     */
    public List<String> route(ClientContext context, QueueMessage message, SendStrategy strategy) {
        return client(context).checkSendVia(message, strategy);
    }

    private LocalQueues client(ClientContext context) {
        return new LocalQueues(engine, shared, topics, context, true);
    }

    /** Reserves room for a message that has been checked. */
    public Reservation reserveCopy(String queue, QueueMessage message) {
        Reservation reservation = new Reservation(queue, message);
        // A FIRE_AND_FORGET message never waits in the queue.
        return message.guarantee() == Guarantee.FIRE_AND_FORGET
                ? reservation
                : reservation.take(engine.find(queue), false);
    }

    /** Reserves room after a restart, even beyond the limits. */
    public Reservation restore(String queue, QueueMessage message) {
        return new Reservation(queue, message).take(engine.find(queue), true);
    }

    /**
     * Sends messages and stores a note, atomically. A message whose queue has been deleted becomes
     * a dead letter of {@link QueueEngineSettings#UNROUTABLE}.
     *
     * @return the note's reference
     * @throws io.mpreg.api.MpregException if nothing was sent; the reservations remain
     */
    public long send(List<Reservation> reservations, byte[] note) {
        List<AtomicSends.Member> members = reservations.stream().map(this::member).toList();
        long ref = atomic.send(members, note);
        reservations.forEach(sent -> sent.queue = null);
        return ref;
    }

    private AtomicSends.Member member(Reservation reservation) {
        QueueMessage message = reservation.message;
        Ulid id = message.messageId().orElseThrow();
        LiveQueue queue = engine.find(reservation.name);
        if (queue != null) {
            reservation.take(queue, true);
            return new AtomicSends.Member(
                    queue,
                    SendTerms.stamped(
                            queue,
                            id,
                            reservation.content,
                            SendTerms.of(message, shared),
                            message.timeToLive().isPresent()),
                    null);
        }
        String reason = TopicSender.unbound(message.topic().orElse(""));
        if (!reservation.name.equals(NO_QUEUE)) {
            reason = "queue '" + reservation.name + "' was deleted before the commit";
            LOG.log(
                    Logger.Level.WARNING,
                    "message {0} becomes a dead letter of queue ''{1}'': {2}",
                    id,
                    QueueEngineSettings.UNROUTABLE,
                    reason);
        }
        LiveQueue unroutable = topics.unroutableQueue();
        reservation.take(unroutable, true);
        StoredHead head =
                new StoredHead(unroutable.number(), id, shared.millis(), DeliveryTerms.PLAIN, 1);
        return new AtomicSends.Member(
                unroutable, new StoredMessage(head, reservation.content), reason);
    }

    /** Stores notes atomically and returns their references. */
    public long[] putNotes(List<byte[]> notes, Durability level) {
        return shared.store.putAll(shared.random.nextLong() | 1, List.of(), notes, level);
    }

    /** Puts a short note on stable storage, even if the disk is full. */
    public long putUrgentNote(byte[] note) {
        return shared.store.putUrgentNote(note);
    }

    /** Removes notes in the given order. With {@link Durability#MEMORY} it does not wait. */
    public void removeNotes(List<Long> refs, Durability level) {
        shared.store.removeNotes(refs.stream().filter(ref -> ref != NO_NOTE).toList(), level);
    }

    /** Passes on the notes that the start has found, in the order of writing, and forgets them. */
    public synchronized void drainRecovered(Consumer<StoredNote> reader) {
        recovered.forEach(reader);
        recovered = List.of();
    }
}
