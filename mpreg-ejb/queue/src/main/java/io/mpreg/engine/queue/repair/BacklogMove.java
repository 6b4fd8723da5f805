package io.mpreg.engine.queue.repair;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.queue.cluster.send.OrderedSender;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.SendOrigin;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.queue.spi.client.OrderedSends;
import io.mpreg.engine.queue.spi.client.OrderedSends.Send;
import io.mpreg.engine.queue.spi.client.OrderedSends.Taken;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.CopyChunk;
import io.mpreg.engine.queue.state.Repairs;
import io.mpreg.engine.queue.state.Repairs.Withdrawal;
import io.mpreg.engine.time.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves waiting messages to another queue, in their order. The messages of a batch are withdrawn,
 * so no consumer of their queue gets them meanwhile.
 *
 * <p>Within one store a message and its successor change places in one write. Otherwise a message
 * gets a stored note of the move first, is then sent with a key by which the target recognises it,
 * and is removed last. After a crash in between, the note keeps it from being delivered, and {@link
 * InterruptedMoves} sends it again.
 */
public final class BacklogMove extends PacedJob {
    private final OrderedSender.Destinations queues;
    private final String to;
    private final Supplier<Optional<Copy>> source;

    /**
     * True if it takes the messages of an interrupted move, which the target may have, and no
     * others.
     */
    private final boolean resumes;

    private record Leaving(Withdrawal message, Failures.Move move) {}

    BacklogMove(
            OrderedSender.Destinations queues,
            LiveQueue queue,
            String to,
            int total,
            double perSecond,
            Supplier<Optional<Copy>> source,
            boolean resumes) {
        super(queue, total, perSecond);
        this.queues = queues;
        this.to = to;
        this.source = source;
        this.resumes = resumes;
    }

    /**
     * Counts the messages in a state that a request selects, and returns their move. It passes over
     * those that are gone by their turn, and those that cannot be {@linkplain Repairs#withdraw
     * withdrawn}.
     */
    public static BacklogMove of(
            OrderedSender.Destinations queues,
            LiveQueue queue,
            MessageState state,
            RedriveSpec spec,
            boolean none) {
        String to = spec.to().orElseThrow();
        if (queue.stream().isPresent()) {
            throw MessageRepair.ofStream(queue, "moved");
        }
        if (to.equals(queue.name())) {
            throw MpregRequestException.field("target", "it is the queue that the messages are in");
        }
        if (!queue.call(at -> at.repairs().interrupted()).isEmpty()) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "queue '"
                            + queue.name()
                            + "' has set messages aside after an interrupted move, and another move would overtake them; see 'queue why'",
                    Map.of("queue", queue.name()));
        }
        Selected counted = new Selected(queue, state, spec);
        int total = 0;
        while (!none && counted.get().isPresent()) {
            total++;
        }
        return new BacklogMove(
                queues,
                queue,
                to,
                total,
                spec.ratePerSecond().orElse(UNLIMITED),
                new Selected(queue, state, spec),
                false);
    }

    @Override
    protected String title() {
        return "move of the messages";
    }

    @Override
    protected boolean leavesQueue() {
        return true;
    }

    @Override
    protected String counter() {
        return "moved";
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same instance
    protected CompletableFuture<?> batch(int from, int count) {
        List<Copy> chosen = Stream.generate(source).limit(count).flatMap(Optional::stream).toList();
        List<Leaving> leaving =
                queue.call(
                        at ->
                                chosen.stream()
                                        .flatMap(copy -> withdraw(at.repairs(), copy).stream())
                                        .toList());
        LiveQueue own = resumes ? null : queues.pinOwn(to);
        if (own != null) {
            // Within one store, a single atomic write replaces the message. That is impossible if
            // the target is a stream, which is then treated like another store.
            if (own.shared().store == shared.store && own.stream().isEmpty()) {
                return own.pins().unpinAfter(() -> replace(leaving, own));
            }
            own.unpin();
        }
        return sendAcross(leaving);
    }

    /*
     * Withdraws a message for the move. Each gets a new deduplication key, because two different
     * messages may have the same id. A resumed move takes only the messages of the interrupted one,
     * and keeps their keys, so that the target recognises those that it has.
     */
    private Optional<Leaving> withdraw(Repairs repairs, Copy copy) {
        Optional<Failures.Move> earlier = repairs.moveOf(copy);
        if (earlier.isPresent() != resumes) {
            return Optional.empty();
        }
        return repairs.withdraw(copy)
                .map(
                        message ->
                                new Leaving(
                                        message,
                                        earlier.orElseGet(
                                                () ->
                                                        repairs.newMove(
                                                                message,
                                                                to,
                                                                shared.ulids.next()))));
    }

    /*
     * A moved message keeps its expiry time, if it has one, and its due time, if it was still
     * delayed when the move began. Any other message is due at once: if the target has a default
     * delay, the due time is set to now, so that this delay does not apply.
     */
    private QueueSend sendOf(Leaving one) {
        Copy copy = one.message.first();
        DeliveryTerms own = copy.terms();
        long now = shared.millis();
        DeliveryTerms terms =
                new DeliveryTerms(
                        own.guarantee(),
                        own.priority(),
                        one.move.delayed() ? own.notBefore() : hasDelay() ? now : 0,
                        own.expiresAt(),
                        own.orderingKey(),
                        own.dedupeId(),
                        own.requiredAcks());
        return new QueueSend(
                copy.id(),
                Objects.requireNonNullElseGet(copy.cached(), () -> queue.read(copy.ref())),
                terms.canonical(),
                own.expiresAt() != DeliveryTerms.NEVER,
                true,
                "",
                "",
                0,
                false);
    }

    /*
     * Builds the send to another store. The target recognises a repeat by the move's key alone. The
     * repeat flag stays off, because it would make the target search for the message id, which
     * another message there may share. The key's prefix keeps it apart from the deduplication ids
     * of senders.
     */
    private Send keyed(Leaving one, boolean maybeSent) {
        QueueSend send = sendOf(one);
        long age =
                maybeSent ? queue.call(at -> at.repairs().since(one.message.first(), one.move)) : 0;
        return new Send(
                to,
                send.id(),
                send.content(),
                send.terms(),
                send.ownLife(),
                null,
                false,
                "\0" + one.move.id(),
                age,
                false,
                false);
    }

    private boolean hasDelay() {
        return queues.settings(to).filter(settings -> !settings.delay().isZero()).isPresent();
    }

    // Within one store

    private CompletableFuture<Void> replace(List<Leaving> leaving, LiveQueue target) {
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (Leaving one : leaving) {
            try {
                writes.add(replace(one, target));
            } catch (MpregException refused) {
                stop(refused, false);
                leaving.subList(writes.size(), leaving.size()).forEach(this::restore);
                break;
            }
        }
        return Futures.allOf(writes);
    }

    private CompletableFuture<?> replace(Leaving one, LiveQueue target) {
        StoredMessage next = sendOf(one).stamped(target, SendOrigin.HERE);
        StoredMessage.Replaced replaced =
                new StoredMessage.Replaced(one.message.first().ref(), QueueStore.ALL);
        WriteResult removed = new WriteResult();
        return target.writer()
                // The new message's record marks the original as replaced, but the store frees that
                // record once the new message is acknowledged. So remove the original before the
                // new one can be delivered, or a crash could bring it back.
                .resend(
                        new StoredMessage(next.head(), next.content(), Optional.of(replaced)),
                        () -> remove(one, removed))
                .whenComplete(
                        (receipt, failure) -> {
                            if (failure != null) {
                                restore(one);
                            }
                        })
                .thenCompose(receipt -> removed)
                .handle(this::count);
    }

    private void remove(Leaving one, WriteResult removed) {
        queue.call(
                removed,
                at -> {
                    at.repairs().moved(one.message);
                    return true;
                });
    }

    private boolean count(@Nullable Object removed, @Nullable Throwable failure) {
        if (failure == null) {
            countDone();
        } else {
            stop(ErrorCodec.typed(failure), true);
        }
        return failure == null;
    }

    private void restore(Leaving one) {
        queue.run(at -> at.repairs().restore(one.message));
    }

    // To another store

    private CompletableFuture<?> sendAcross(List<Leaving> leaving) {
        return Futures.forAll(leaving, one -> note(one, Optional.of(one.move)))
                .handleAsync(
                        (noted, failure) ->
                                failure == null
                                        ? offer(leaving, 0, shared.now())
                                        : giveUp(leaving, 0, ErrorCodec.typed(failure)),
                        shared.workers)
                .thenCompose(next -> next);
    }

    private WriteResult note(Leaving one, Optional<Failures.Move> note) {
        WriteResult stored = new WriteResult();
        queue.call(
                stored,
                at -> {
                    at.repairs().note(one.message, note);
                    return true;
                });
        return stored;
    }

    /**
     * Offers messages until the target has all of them, has refused one or has had no owner for too
     * long.
     *
     * @param doubtful the number of leading ones that an earlier offer may have stored
     * @param since the monotonic time of the last progress
     */
    private CompletableFuture<?> offer(List<Leaving> rest, int doubtful, long since) {
        if (rest.isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        List<Send> sends = new ArrayList<>();
        try {
            for (long bytes = 0; sends.size() < rest.size() && bytes < OrderedSends.BATCH_BYTES; ) {
                Send send = keyed(rest.get(sends.size()), resumes || sends.size() < doubtful);
                bytes += send.content().size();
                sends.add(send);
            }
        } catch (MpregException unreadable) {
            return giveUp(rest, doubtful, unreadable);
        }
        return new OrderedSender(
                        queues, name -> CompletableFuture.completedFuture(Optional.empty()))
                .offer(sends)
                .thenComposeAsync(taken -> settle(rest, doubtful, since, taken), shared.workers);
    }

    private CompletableFuture<?> settle(
            List<Leaving> offered, int doubtful, long since, Taken taken) {
        int stored = taken.stored().size();
        List<CompletableFuture<?>> work = new ArrayList<>();
        for (Leaving one : offered.subList(0, stored)) {
            WriteResult removed = new WriteResult();
            remove(one, removed);
            work.add(removed.handle(this::count));
        }
        List<Leaving> rest = offered.subList(stored, offered.size());
        int uncertain = Math.max(doubtful - stored, taken.uncertain());
        Optional<MpregException> refusal =
                taken.refusal().filter(why -> why.code() != ErrorCode.UNAVAILABLE);
        boolean overdue = shared.now() - since >= shared.settings.owners().ownerWait().toMillis();
        if (refusal.isPresent()) {
            work.add(giveUp(rest, uncertain, refusal.get()));
        } else if (stored > 0) {
            work.add(offer(rest, uncertain, shared.now()));
        } else if (overdue || queue.isClosed() || queue.isLeaving()) {
            work.add(giveUp(rest, uncertain, taken.refusal().orElseGet(this::noOwner)));
        } else {
            work.add(
                    shared.workers
                            .pause(Scheduler.POLL)
                            .thenCompose(over -> offer(rest, uncertain, since)));
        }
        return Futures.allOf(work);
    }

    private MpregException noOwner() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "queue '" + to + "' takes no messages now",
                Map.of("queue", to));
    }

    /*
     * Ends a failed move, and puts the remaining messages back. The first 'doubtful' ones (all, in
     * a resumed move) may have reached the target, so they stay marked as being moved. That blocks
     * their delivery here until InterruptedMoves has sent them again.
     */
    private CompletableFuture<?> giveUp(List<Leaving> rest, int doubtful, MpregException why) {
        stop(why, doubtful > 0);
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (int i = 0; i < rest.size(); i++) {
            Leaving one = rest.get(i);
            if (i >= doubtful && !resumes) {
                writes.add(note(one, Optional.empty()));
            }
            restore(one);
        }
        if (doubtful > 0) {
            shared.definitionChanged(queue.name());
        }
        return Futures.allOf(writes);
    }

    /** The selected messages of a queue, one after the other. */
    private static final class Selected implements Supplier<Optional<Copy>> {
        private final LiveQueue queue;
        private final CopyIterator cursor;
        private final ContentFilter filter;

        /** The last messages, since one may have a place for each group. */
        private final Map<Long, Boolean> recent = RecentMap.lastAdded(CopyChunk.POSITIONS);

        Selected(LiveQueue queue, MessageState state, RedriveSpec spec) {
            this.queue = queue;
            this.filter = ContentFilter.of(spec);
            this.cursor =
                    new CopyIterator(
                            queue,
                            state,
                            BrowsePosition.START,
                            CopyIterator.among(Set.copyOf(spec.messageIds())));
        }

        @Override
        public Optional<Copy> get() {
            for (var found = cursor.next(); found != null; found = cursor.next()) {
                Copy copy = found.getValue().copy();
                if (recent.put(copy.ref(), true) == null
                        && (filter.takesAll()
                                || CopyIterator.content(queue, copy)
                                        .filter(filter::takes)
                                        .isPresent())) {
                    return Optional.of(copy);
                }
            }
            return Optional.empty();
        }
    }
}
