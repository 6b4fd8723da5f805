package io.mpreg.engine.queue;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.cluster.send.ParkedSends;
import io.mpreg.engine.queue.cluster.send.Parking;
import io.mpreg.engine.queue.live.AtomicSends;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.live.SendTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.SendOrigin;
import io.mpreg.engine.queue.spi.StoredNote;
import io.mpreg.engine.queue.spi.client.InheritedSend;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.queue.NeverDue;
import io.mpreg.wire.transaction.DeliveryStamp;
import io.mpreg.wire.transaction.TimeLeft;
import java.lang.System.Logger;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queues as transactions use them: a send is first checked and given its capacity, and later
 * stored atomically with others. Transactions keep their own records in the same store, as notes.
 *
 * <p>A message for a queue that is not in this node's store is parked in the same write, and then
 * forwarded. Every message must have its id and an encoded payload.
 *
 * <p><b>Threads.</b> Thread-safe. Every method may block.
 */
public final class DeferredSends {
    /** The reference of a note that is not stored. */
    public static final long NO_NOTE = 0;

    /** The queue name of a message that matches no binding and becomes a dead letter. */
    public static final String NO_QUEUE = "";

    private static final Logger LOG = System.getLogger(DeferredSends.class.getName());
    private final QueuePlacement placement;
    private final QueueContext shared;
    private final TopicSender topics;
    private final AtomicSends atomic;
    private final ExportedSends exported;

    /** False if a reservation takes room only in the queue itself, and only on this node. */
    private final boolean parks;

    DeferredSends(QueuePlacement placement, TopicSender topics, ExportedSends exported) {
        this(placement, topics, exported, true);
    }

    private DeferredSends(
            QueuePlacement placement, TopicSender topics, ExportedSends exported, boolean parks) {
        this.parks = parks;
        this.placement = placement;
        this.shared = placement.served().shared();
        this.topics = topics;
        this.atomic = new AtomicSends(shared);
        this.exported = exported;
    }

    /** Returns these queues for reservations that {@link #relayed} sends will use. */
    public DeferredSends withoutParking() {
        return new DeferredSends(placement, topics, exported, false);
    }

    /** Begins the messages of a relay's delivery, or throws if some node cannot read a stamp. */
    public RelayedSends relayed(DeliveryStamp stamp) {
        placement.requireStamps();
        return new RelayedSends(placement, this, stamp);
    }

    /** A message and its room in a queue. Used by one thread at a time. */
    public static final class Reservation {
        private final String name;
        private QueueMessage message;
        private MessageContent content;
        private final boolean restored;
        private final boolean copy;

        /** True for the copy of a temporary queue, which looks for room only in the commit. */
        private final boolean additional;

        /** True for the copy of a fan-out, which a queue with only orphans may miss. */
        private final boolean fanOut;

        /** The queue whose capacity is taken; null if none is. */
        private @Nullable LiveQueue queue;

        private int taken;
        private long since;
        private Optional<String> firstSender = Optional.empty();
        private boolean repeat;

        private Reservation(
                String name, QueueMessage message, boolean restored, boolean copy, boolean fanOut) {
            this.fanOut = fanOut;
            this.restored = restored;
            this.copy = copy;
            this.additional = copy && TemporaryQueue.isTemporary(name);
            this.name = name;
            this.message = message;
            this.content = content(message);
        }

        /** Returns the name of the queue. */
        public String name() {
            return name;
        }

        public QueueMessage message() {
            return message;
        }

        /** Returns whether the queue is that of a persistent name. */
        public boolean isForName() {
            return QueueKind.of(name).isSubscription();
        }

        /** Returns whether a topic has led to the queue. */
        boolean isCopy() {
            return copy;
        }

        boolean isAdditional() {
            return additional;
        }

        /** Returns whether its queue was chosen earlier, so that no check of its room applies. */
        boolean isRestored() {
            return restored;
        }

        /** Replaces the message by a later form of it. */
        public void renew(QueueMessage later) {
            message = later;
            content = content(later);
        }

        public Ulid messageId() {
            return message.messageId().orElseThrow();
        }

        /** Makes it the repetition of a send that a node may have made. */
        public void repeats(String node) {
            firstSender = Optional.of(node);
            repeat = true;
        }

        /** Makes it a first attempt, which another node may have made in this node's name. */
        public void deposited(String self) {
            firstSender = Optional.of(self);
        }

        /** Makes it a part of a transaction that began at a time, in milliseconds since 1970. */
        public void committedSince(long millis) {
            since = millis;
        }

        /** Returns the size of the message in bytes. */
        public int size() {
            return content.size();
        }

        /** Gives the room back, unless the message was sent. */
        public void release() {
            if (queue != null) {
                queue.writer().releaseCapacity(taken);
                queue = null;
            }
        }

        private Reservation take(@Nullable LiveQueue from, int size, boolean forced) {
            if (from != null && (from != queue || size != taken)) {
                release();
                if (forced) {
                    from.writer().forceCapacity(size);
                } else {
                    from.writer().reserveCapacity(size);
                }
                queue = from;
                taken = size;
            }
            return this;
        }
    }

    /** Checks a send as a client's queue API does, and reserves its room. */
    public Reservation reserve(ClientContext context, String queue, QueueMessage message) {
        String destination = destination(context, queue, message);
        return reserveRoom(
                destination, entry(destination, queue, Optional.empty(), message), false, false);
    }

    /** Checks a send, and returns the name of its queue or of a link queue. */
    public String destination(ClientContext context, String queue, QueueMessage message) {
        return sends(context).checkSend(queue, message);
    }

    /** Tells the sender of a message that would be deleted before it is due. */
    public void checkTimes(
            ClientContext context, String queue, QueueMessage message, Edition edition) {
        if (NeverDue.isTimed(message)) {
            sends(context).checkTimes(queue, message, edition);
        }
    }

    /** Makes the checks of a send that do not depend on its queue. */
    public void checkEarly(ClientContext context, String queue, QueueMessage message) {
        QueueArguments.check(queue);
        sends(context).checkMessage(queue, message);
    }

    /** Makes the checks of a send on the message's topic that do not depend on the bindings. */
    public void checkEarly(ClientContext context, QueueMessage message) {
        sends(context).checkRouted(message);
    }

    /** Creates a missing queue of a type for a client that may send to it. */
    public void create(ClientContext context, String queue, QueueType type) {
        if (!placement.exists(queue)) {
            ClientSends.authorize(context, queue);
            placement.create(QueueSpec.builder(queue).type(type).build(), context.permissions());
        }
    }

    /** Returns whether this node has joined its cluster since its start, or serves without it. */
    public boolean hasJoined() {
        return placement.hasJoined();
    }

    /** Waits a bounded time for the members' verdict on the age of the data folder. */
    public void awaitFolderCheck() {
        placement.awaitFolderCheck();
    }

    /**
     * Returns the words after "it is" if work that began at a time stems from an old copy of the
     * folder.
     */
    public Optional<String> whyHeldBack(long since) {
        return placement.whyHeldBack(since);
    }

    /** Returns whether this node has not known all bindings since its start. */
    public boolean lacksBindings() {
        return placement.lacksBindings();
    }

    /** Returns whether this node knows all queues and bindings now. */
    public boolean knowsAll() {
        return placement.knowsAll();
    }

    /** Returns the message as a queue stores it: as it is, unless that is a link queue. */
    public QueueMessage entry(
            String queue, String target, Optional<SendStrategy> strategy, QueueMessage message) {
        return QueueKind.of(queue) != QueueKind.LINK
                ? message
                : exported.port().entry(queue, target, strategy, message, content(message));
    }

    /**
     * Checks a send on the message's topic, and returns the names of the queues that the strategy
     * chooses.
     */
    public List<String> route(ClientContext context, QueueMessage message, SendStrategy strategy) {
        return sends(context).checkSendVia(message, strategy);
    }

    /*
     * Applies the configured send defaults. They are meant for applications, so a message for one
     * of the node's reserved queues stays unchanged.
     */
    private QueueMessage withDefaults(String queue, QueueMessage message) {
        return QueueKind.of(queue).isReserved()
                ? message
                : shared.settings.sends().applyTo(message);
    }

    private ClientSends sends(ClientContext context) {
        return new ClientSends(placement, topics, exported, context, true);
    }

    private static MessageContent content(QueueMessage encoded) {
        Payload payload = (Payload) Objects.requireNonNull(encoded.payload());
        return new MessageContent(encoded.topic(), encoded.headers(), payload);
    }

    /** Reserves room for the copy of a checked message in a queue that its topic leads to. */
    public Reservation reserveCopy(String queue, QueueMessage given, boolean fanOut) {
        return reserveRoom(queue, given, true, fanOut);
    }

    private Reservation reserveRoom(
            String queue, QueueMessage given, boolean copy, boolean fanOut) {
        QueueMessage message = withDefaults(queue, given);
        SendTerms.of(message, shared);
        Reservation reservation = new Reservation(queue, message, false, copy, fanOut);
        if (reservation.additional) {
            return reservation;
        }
        // Pub/sub has checked a name for room. It keeps none, so that a transaction may have more
        // publications than the limit of a name whose subscriber keeps up.
        if (reservation.isForName()) {
            placement.parking().checkRoom(queue);
            return reservation;
        }
        // A FIRE_AND_FORGET message is delivered at once or dropped, so it needs no reserved room.
        LiveQueue destination =
                message.guarantee() == Guarantee.FIRE_AND_FORGET || !placement.exists(queue)
                        ? null
                        : parks ? placement.pinDestination(queue) : placement.pinServed(queue);
        if (destination == null) {
            return reservation;
        }
        try {
            placement.parking().checkRoom(queue);
            if (message.topic().isEmpty()) {
                destination.writer().checkGuarantee(message.guarantee());
            }
            if (!fanOut) {
                destination.writer().checkOrphans(reservation.size());
                if (!destination.name().equals(queue)) {
                    placement.parking().checkOrphans(queue);
                }
            }
            return reservation.take(destination, reservation.content.size(), false);
        } finally {
            destination.unpin();
        }
    }

    /**
     * Returns the copy of a topic-routed message for a queue, with the guarantee of the binding.
     */
    public QueueMessage routedCopy(String queue, QueueMessage message) {
        if (message.guaranteeSet()) {
            return message;
        }
        // The copy takes the guarantee of its binding, unless that is FIRE_AND_FORGET and the queue
        // is temporary. A FIRE_AND_FORGET message with a delay is refused, and one client's
        // temporary queue must never make another client's transaction fail.
        return topics.guarantee(message, queue)
                .filter(
                        bound ->
                                bound != Guarantee.FIRE_AND_FORGET
                                        || !TemporaryQueue.isTemporary(queue))
                .map(message::guarantee)
                .orElse(message);
    }

    /** Returns the strategy of a send that names none. */
    public SendStrategy strategy() {
        return shared.settings.sends().strategy();
    }

    /**
     * Throws if a message is for a replicated queue without a leader; after an election's time if
     * {@code waits} is set.
     */
    public void checkMajority(Reservation send, boolean waits) {
        // A name never refuses a plain publication.
        if (!send.isForName() || send.message.guarantee() != Guarantee.FIRE_AND_FORGET) {
            placement.parking().checkMajority(send.name, waits);
        }
    }

    /** Throws if a message would be parked because this node knows no owner of its queue. */
    public void checkOwner(Reservation send) {
        if (placement.isShared(send.name) && !send.name.equals(NO_QUEUE)) {
            placement.parking().checkOwner(send.name);
        }
    }

    /** Returns the queues that are bound to a topic, and for a publication its subscriptions. */
    public Set<String> receivers(String topic, boolean published) {
        return Stream.of(MessageKind.QUEUE, published ? MessageKind.PUBSUB : MessageKind.QUEUE)
                .flatMap(kind -> shared.router.route(TopicName.of(topic), kind).targets().stream())
                .map(target -> target.interest().id())
                .collect(Collectors.toSet());
    }

    /** Returns the sent messages that are still parked; see {@link ParkedSends#unconfirmed}. */
    public Map<Ulid, String> unconfirmed(Supplier<Set<Ulid>> all, Supplier<Set<Ulid>> ordered) {
        return placement.parking().unconfirmed(all, ordered);
    }

    /** See {@link ParkedSends#waiting}. */
    public Set<Ulid> waiting(String queue, Set<Ulid> messages) {
        return placement.parking().waiting(queue, messages);
    }

    /** See {@link ParkedSends#forceCommits}. */
    public void forceCommits() {
        placement.parking().forceCommits();
    }

    /** See {@link ParkedSends#inherited}. */
    public List<String> inherited() {
        return placement.parking().inherited();
    }

    /** See {@link ParkedSends#takeInherited}. */
    public void takeInherited(String queue, Consumer<Iterator<InheritedSend>> reader) {
        placement.parking().takeInherited(queue, reader);
    }

    /**
     * Reserves room after a restart, even beyond the limits.
     *
     * @param copy true if the message's topic has led to the queue
     */
    public Reservation restore(String queue, QueueMessage message, boolean copy, boolean fanOut) {
        Reservation reservation =
                new Reservation(queue, withDefaults(queue, message), true, copy, fanOut);
        return reservation.take(placement.served().find(queue), reservation.content.size(), true);
    }

    /**
     * Sends messages and stores a note, atomically. A message whose queue has been deleted becomes
     * a dead letter of {@link QueueEngineSettings#UNROUTABLE}.
     *
     * @param age the milliseconds that the messages have waited; none has expired in them
     * @param least the durability of the write, unless a queue has a higher one
     * @return the note's reference
     * @throws MpregException if nothing was sent; the reservations remain
     */
    public long send(List<Reservation> reservations, byte[] note, long age, Durability least) {
        Map<String, LiveQueue> pinned = new HashMap<>();
        long ref;
        try {
            List<AtomicSends.Member> members =
                    reservations.stream()
                            .filter(one -> !dropIfEnded(one, pinned) && makeRoom(one, pinned))
                            .map(one -> member(one, age, pinned))
                            .toList();
            ref = atomic.send(members, note, least);
        } finally {
            pinned.values().forEach(LiveQueue::unpin);
        }
        reservations.forEach(sent -> sent.queue = null);
        placement.parking().forward(pinned.keySet());
        return ref;
    }

    /*
     * Drops a message whose temporary queue or persistent name has ended. Only a node without a cluster finds that out
     * here. A member gets a parking queue from pinDestination instead, and ParkedMessages drops the
     * message once the end of its queue is certain.
     */
    private boolean dropIfEnded(Reservation reservation, Map<String, LiveQueue> pinned) {
        boolean ended =
                (TemporaryQueue.isTemporary(reservation.name) || reservation.isForName())
                        && pinned.computeIfAbsent(reservation.name, placement::pinDestination)
                                == null;
        if (ended) {
            reservation.release();
        }
        return ended;
    }

    /*
     * A temporary queue's copy of a publication reserves no capacity before the commit, so reserve
     * it now if the copy goes straight into that queue on this node. Returns false if the copy does
     * not fit. The commit then goes on without that copy, and the temporary queue ends because it
     * has overflowed.
     */
    private boolean makeRoom(Reservation reservation, Map<String, LiveQueue> pinned) {
        if (!reservation.additional || reservation.queue != null) {
            return true;
        }
        LiveQueue queue = Objects.requireNonNull(pinned.get(reservation.name));
        if (!queue.name().equals(reservation.name)) {
            placement.parking().expectAdditional(reservation.name);
            return true;
        }
        if (reservation.message.guarantee() == Guarantee.FIRE_AND_FORGET) {
            return true;
        }
        int size = reservation.content.size();
        if (!queue.writer().reserveAdditional(size)) {
            return false;
        }
        reservation.queue = queue;
        reservation.taken = size;
        return true;
    }

    /** Returns the send of a message that has waited for some milliseconds. */
    QueueSend toSend(Reservation reservation, long age) {
        QueueMessage message = TimeLeft.of(reservation.message, age);
        QueueSend send =
                new QueueSend(
                        message.messageId().orElseThrow(),
                        reservation.content,
                        SendTerms.of(message, shared),
                        message.timeToLive().isPresent());
        return reservation.fanOut ? send.asAdditional() : send;
    }

    private AtomicSends.Member member(
            Reservation reservation, long age, Map<String, LiveQueue> pinned) {
        String name = reservation.name;
        QueueSend send = toSend(reservation, age);
        // A transaction that was recovered after a restart may send to a queue that this node
        // cannot see yet, because the queue's node is still down. Treat that queue as existing, so
        // that the message is kept here for later forwarding (parked) and not dead-lettered.
        boolean exists =
                !name.equals(NO_QUEUE)
                        && (reservation.restored
                                || pinned.containsKey(name)
                                || placement.exists(name));
        LiveQueue queue = exists ? pinned.computeIfAbsent(name, placement::pinDestination) : null;
        if (queue == null) {
            send = QueueSend.dead(send.id(), send.content(), deadReason(name, send));
            name = QueueEngineSettings.UNROUTABLE;
            queue = pinned.computeIfAbsent(name, any -> placement.pinUnroutable());
        }
        boolean parked = !queue.name().equals(name);
        if (parked) {
            send =
                    Parking.wrap(
                            reservation.additional ? send.asAdditional() : send,
                            reservation.firstSender,
                            reservation.repeat,
                            reservation.isForName(),
                            reservation.since);
        }
        if (reservation.queue == null && send.terms().guarantee() != Guarantee.FIRE_AND_FORGET) {
            queue.writer().countIfFull(send.content().size());
        }
        reservation.take(queue, send.content().size(), true);
        return new AtomicSends.Member(
                queue,
                send.stamped(queue, SendOrigin.HERE),
                send.deadReason().isEmpty() ? null : send.deadReason());
    }

    static String deadReason(String queue, QueueSend send) {
        if (queue.equals(NO_QUEUE)) {
            return TopicSender.unbound(send.content().topic().orElse(""));
        }
        String reason = "queue '" + queue + "' was deleted before the commit";
        LOG.log(
                Logger.Level.WARNING,
                "message {0} becomes a dead letter of queue ''{1}'': {2}",
                send.id(),
                QueueEngineSettings.UNROUTABLE,
                reason);
        return reason;
    }

    /** Gives the parked messages to their queues, because the node leaves. */
    public void handOver() {
        placement.parking().handOver();
    }

    /** Performs pending writes on the caller's thread, which is about to wait for one of them. */
    public void drive() {
        shared.store.drive();
    }

    public boolean isReplicated(String queue) {
        return placement.served().replication().exists(queue);
    }

    /** Returns the replicas that {@code mpreg.queue.replicas} gives a name among so many nodes. */
    public int defaultReplicas(String name, int nodes) {
        return shared.settings.replication().replicas(name, nodes);
    }

    /** Returns whether a rule of {@code mpreg.queue.replicas} is for exactly this name. */
    public boolean hasReplicaRule(String name) {
        return shared.settings.replication().defaults().stream()
                .anyMatch(rule -> rule.pattern().value().equals(name));
    }

    /** Returns whether a queue is in this node's own store, and no restart finds its messages. */
    public boolean isVolatile(String queue) {
        LiveQueue own = placement.served().own().find(queue);
        return own != null && own.settings().durability() == Durability.MEMORY;
    }

    /**
     * Stores notes atomically and returns their references. With {@link Durability#MEMORY} it does
     * not wait, and until the next write a crash may leave only the first ones.
     */
    public long[] putNotes(List<byte[]> notes, Durability level) {
        return level == Durability.MEMORY
                ? shared.store.putNotesAhead(notes)
                : shared.store.putAll(shared.random.nextLong() | 1, List.of(), notes, level);
    }

    /** Puts a short note on stable storage, even if the disk is full. */
    public long putUrgentNote(byte[] note) {
        return shared.store.putUrgentNote(note);
    }

    /** Removes notes in the given order. With {@link Durability#MEMORY} it does not wait. */
    public void removeNotes(List<Long> refs, Durability level) {
        shared.store.removeNotes(refs.stream().filter(ref -> ref != NO_NOTE).toList(), level);
    }

    /**
     * Passes on the notes of transactions that the start has found, in the order of writing, and
     * forgets them.
     */
    public void drainRecovered(Consumer<StoredNote> reader) {
        placement
                .served()
                .own()
                .takeNotes(note -> !note.startsWith(StoredNote.LOG))
                .forEach(reader);
    }
}
