package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.engine.queue.DeferredSends.Reservation;
import io.mpreg.engine.queue.cluster.directory.QueueLocation;
import io.mpreg.engine.queue.cluster.send.StampedSender;
import io.mpreg.engine.queue.cluster.send.StampedSender.Outcome;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.transaction.DeliveryStamp;
import io.mpreg.wire.transaction.OutboxOrder;
import io.mpreg.wire.transaction.RowDelivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one delivery from an outbox, on their way straight to their queues. A message
 * that its queue does not confirm stays in the outbox.
 *
 * <p>Two kinds of message are parked here instead. One is a dead letter or a topic's copy for a
 * queue on one other node, if that node is away, or the queue is temporary and does not take it.
 * Otherwise one absent node would stop the topic for all its other receivers. The other is a
 * message that its queue has refused for good, which the forwarder makes a dead letter.
 *
 * <p><b>Threads.</b> Used by one thread, which blocks.
 */
public final class RelayedSends {

    /** The wait for owners. A longer one would hold up the relay's other destinations. */
    private static final Duration ANSWER = Duration.ofSeconds(2);

    private final QueuePlacement placement;
    private final DeferredSends deferred;
    private final StampedSender sender;
    private final DeliveryStamp stamp;
    private final Map<String, List<Copy>> byQueue = new LinkedHashMap<>();
    private final Map<String, Boolean> parks = new LinkedHashMap<>();

    RelayedSends(QueuePlacement placement, DeferredSends deferred, DeliveryStamp stamp) {
        this.placement = placement;
        this.deferred = deferred;
        this.sender = new StampedSender(placement);
        this.stamp = stamp;
    }

    /** The messages of one row, and then their result. */
    public static final class Row {
        private final List<Copy> copies = new ArrayList<>(1);
        private @Nullable MpregException refusal;
        private boolean declined;

        /** Returns whether a queue has said that it lacks the message, and has no room for it. */
        public boolean isDeclined() {
            return declined;
        }

        /** Returns the reason why some queue lacks its message. */
        public Optional<MpregException> refusal() {
            boolean touched =
                    copies.stream()
                            .anyMatch(one -> one.outcome != null && one.outcome.mayBeStored());
            return Optional.ofNullable(refusal)
                    .map(cause -> touched ? RowDelivery.uncertain(cause) : cause);
        }

        /** Returns the queues that have their message, or may have a plain one. */
        public List<String> reached() {
            return copies.stream()
                    .filter(one -> one.outcome != null && one.outcome.mayBeStored())
                    .map(one -> one.reservation.name())
                    .toList();
        }

        /** Returns whether queues will recognise the row, also after a restart. */
        public boolean isRecognised() {
            return !copies.isEmpty()
                    && copies.stream()
                            .allMatch(one -> one.outcome != null && one.outcome.isLasting());
        }

        /** Returns whether all its queues had it before. */
        public boolean isRepeat() {
            return !copies.isEmpty()
                    && copies.stream()
                            .allMatch(
                                    one ->
                                            one.outcome != null
                                                    && one.outcome
                                                            .receipt()
                                                            .filter(SendReceipt::duplicate)
                                                            .isPresent());
        }

        /* A refusal that passes comes first, so that the row is not given up half delivered. */
        private void refuse(MpregException cause) {
            if (refusal == null || OutboxOrder.isFinal(refusal)) {
                refusal = cause;
            }
        }
    }

    private static final class Copy {
        final Row row;
        final Reservation reservation;
        final StampedSender.Send send;
        boolean parked;

        /** Null unless it was offered or parked. */
        @Nullable Outcome outcome;

        Copy(Row row, Reservation reservation, StampedSender.Send send) {
            this.row = row;
            this.reservation = reservation;
            this.send = send;
        }
    }

    /**
     * Returns whether the queues of some messages would recognise a row that has come through
     * another node. A node that is alone can tell that only of a source that they have seen.
     */
    public boolean areCommon(List<Reservation> messages) {
        if (placement.node().isEmpty()) {
            return !messages.isEmpty() && messages.stream().allMatch(this::knowsSource);
        }
        return messages.stream()
                .map(RelayedSends::queueOf)
                .allMatch(
                        name ->
                                TemporaryQueue.isTemporary(name)
                                        || (QueueKind.of(name) != QueueKind.LINK
                                                && placement.isShared(name)));
    }

    private boolean knowsSource(Reservation message) {
        LiveQueue queue = placement.servedHere(queueOf(message));
        return queue != null && queue.call(s -> s.deduplication().stamped().knows(stamp.source()));
    }

    /** Throws if this node knows that a queue would not take a message now. */
    public void check(Reservation message) {
        String queue = queueOf(message);
        if (message.name().equals(DeferredSends.NO_QUEUE) && !placement.exists(queue)) {
            placement.create(placement.served().implicit(queue), null);
        }
        if (isPlainForName(message) || message.isAdditional() || !placement.isShared(queue)) {
            return;
        }
        boolean parked = mustPark(message);
        if (!parked) {
            placement.parking().checkOwner(queue);
        }
        // The reservation has taken the room of a queue that this node serves.
        if (!message.isForName() && !message.isRestored() && placement.servedHere(queue) == null) {
            placement.checkRoom(queue, message.size(), parked, () -> deferred.toSend(message, 0));
        }
        if (!parked && placement.parking().isAhead(queue)) {
            placement.parking().checkRoom(queue);
            throw MpregException.of(
                    ErrorCode.LIMIT_REACHED,
                    "earlier messages for queue '" + queue + "' are still parked on this node",
                    Map.of("queue", queue));
        }
    }

    /* One answer holds for the whole delivery, so that no copy passes a parked one. */
    private boolean mustPark(Reservation message) {
        return (message.isAdditional()
                        || message.name().equals(DeferredSends.NO_QUEUE)
                        || (message.isCopy() && message.message().orderingKey().isEmpty()))
                && parks.computeIfAbsent(queueOf(message), this::parksCopies);
    }

    private boolean parksCopies(String queue) {
        return placement.isShared(queue)
                && placement
                        .locate(queue)
                        .filter(at -> !at.replicated() && at.state() != QueueLocation.State.UNKNOWN)
                        .filter(
                                at ->
                                        at.state() == QueueLocation.State.AWAY
                                                || at.state() == QueueLocation.State.REHOMING
                                                || placement.parking().isAhead(queue))
                        .isPresent();
    }

    private static String queueOf(Reservation message) {
        return message.name().equals(DeferredSends.NO_QUEUE)
                ? QueueEngineSettings.UNROUTABLE
                : message.name();
    }

    /* A name never refuses a plain publication. The second phase serves one that lacks it. */
    private static boolean isPlainForName(Reservation message) {
        return message.isForName() && message.message().guarantee() == Guarantee.FIRE_AND_FORGET;
    }

    /** Adds the checked messages of a row, which {@link #send} sends behind the earlier ones. */
    public Row add(Ulid id, List<Reservation> messages) {
        Row row = new Row();
        DedupeKey.Stamped key = new DedupeKey.Stamped(stamp, id);
        for (Reservation message : messages) {
            QueueSend send = deferred.toSend(message, 0);
            if (message.name().equals(DeferredSends.NO_QUEUE)) {
                String reason = DeferredSends.deadReason(message.name(), send);
                send = QueueSend.dead(send.id(), send.content(), reason);
            } else if (message.isAdditional()) {
                send = send.asAdditional();
            }
            Copy copy =
                    new Copy(row, message, new StampedSender.Send(send, key, message.isForName()));
            copy.parked = mustPark(message);
            row.copies.add(copy);
            byQueue.computeIfAbsent(queueOf(message), any -> new ArrayList<>()).add(copy);
        }
        return row;
    }

    /** Sends all messages, and waits for their queues. */
    public void send() {
        List<Offer> offers = new ArrayList<>();
        byQueue.forEach(
                (queue, all) -> {
                    all.forEach(copy -> copy.reservation.release());
                    List<Copy> direct = all.stream().filter(copy -> !copy.parked).toList();
                    if (!direct.isEmpty()) {
                        List<StampedSender.Send> sends =
                                direct.stream().map(copy -> copy.send).toList();
                        offers.add(new Offer(direct, sender.offer(queue, sends)));
                    }
                });
        await(offers.stream().<CompletableFuture<?>>map(Offer::outcomes).toList());
        offers.forEach(this::settle);
        park();
    }

    private void await(List<CompletableFuture<?>> writes) {
        if (!writes.isEmpty()) {
            deferred.drive();
            placement.awaitDone(
                    CompletableFuture.allOf(writes.toArray(CompletableFuture<?>[]::new)), ANSWER);
        }
    }

    private record Offer(List<Copy> copies, CompletableFuture<List<Outcome>> outcomes) {}

    private void settle(Offer offer) {
        List<Copy> copies = offer.copies;
        List<Outcome> outcomes =
                offer.outcomes.getNow(Collections.nCopies(copies.size(), Outcome.UNKNOWN));
        MpregException earlier = null;
        for (int i = 0; i < copies.size(); i++) {
            Copy copy = copies.get(i);
            Outcome outcome = outcomes.get(i);
            copy.outcome = outcome;
            if (outcome.receipt().isPresent() || isPlainForName(copy.reservation)) {
                continue;
            }
            String queue = queueOf(copy.reservation);
            MpregException refusal = outcome.refusal().orElse(earlier);
            refusal = refusal != null ? refusal : unavailable(queue);
            if (copy.reservation.isAdditional() && DeliveryStamp.supersededBy(refusal).isEmpty()) {
                copy.parked = placement.isShared(queue);
                continue;
            }
            copy.parked =
                    placement.isShared(queue)
                            && outcome.refusal().filter(copy.send::isDivertedBy).isPresent();
            if (!copy.parked) {
                copy.row.refuse(refusal);
            }
            copy.row.declined |=
                    outcome.refusal()
                            .filter(own -> own.code() == ErrorCode.LIMIT_REACHED)
                            .isPresent();
            earlier =
                    OutboxOrder.isFinal(refusal)
                            ? RowDelivery.again("queue '" + queue + "' has refused an earlier row")
                            : refusal;
        }
    }

    private MpregException unavailable(String queue) {
        return placement
                .locate(queue)
                .map(at -> at.refusal(queue, false))
                .orElseGet(
                        () ->
                                MpregException.of(
                                        ErrorCode.UNAVAILABLE,
                                        "queue '" + queue + "' takes no messages now",
                                        Map.of("queue", queue)));
    }

    /* Only rows that have reached their other queues are parked, and none behind one that has not. */
    private void park() {
        Map<Copy, CompletableFuture<Outcome>> writes = new LinkedHashMap<>();
        byQueue.forEach(
                (queue, all) -> {
                    MpregException earlier = null;
                    for (Copy copy : all) {
                        MpregException own = copy.row.refusal;
                        if (own != null && !OutboxOrder.isFinal(own)) {
                            earlier = earlier != null ? earlier : own;
                        } else if (copy.parked && own == null && earlier != null) {
                            copy.row.refuse(earlier);
                        } else if (copy.parked && own == null) {
                            writes.put(copy, sender.park(queue, copy.send));
                        }
                    }
                });
        await(List.copyOf(writes.values()));
        writes.forEach(
                (copy, write) -> {
                    Outcome outcome = write.getNow(Outcome.UNKNOWN);
                    copy.outcome = outcome;
                    if (outcome.receipt().isEmpty() && !isPlainForName(copy.reservation)) {
                        copy.row.refuse(
                                outcome.refusal()
                                        .orElseGet(() -> unavailable(queueOf(copy.reservation))));
                    }
                });
    }
}
