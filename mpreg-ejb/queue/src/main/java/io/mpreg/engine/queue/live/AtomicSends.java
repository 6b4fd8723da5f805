package io.mpreg.engine.queue.live;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.state.Deduplication;
import io.mpreg.engine.queue.stream.LiveStream;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to several queues in one atomic write, together with a note. No consumer sees a
 * message before all are stored.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class AtomicSends {
    private static final Logger LOG = System.getLogger(AtomicSends.class.getName());
    private final QueueContext shared;

    /**
     * Held while a batch claims deduplication keys, so that no two batches wait for each other's
     * keys.
     */
    private final ReentrantLock claiming = new ReentrantLock();

    public AtomicSends(QueueContext shared) {
        this.shared = shared;
    }

    /**
     * A message whose capacity is taken.
     *
     * @param deadReason if not null, the message becomes a dead letter for this reason
     */
    public record Member(LiveQueue queue, StoredMessage message, @Nullable String deadReason) {
        /**
         * Returns the stream to append to; null for an ordinary write. A BROADCAST or QUORUM whose
         * queue has become a stream since the send is an ordinary message, since a commit cannot
         * refuse.
         */
        @Nullable LiveStream stream() {
            return deadReason != null || message.head().terms().isDirected()
                    ? null
                    : queue.streamOrNull();
        }

        boolean isFireAndForget() {
            return deadReason == null
                    && queue.subscription().isEmpty()
                    && message.head().terms().guarantee() == Guarantee.FIRE_AND_FORGET;
        }
    }

    /**
     * A member with its claims.
     *
     * @param stream null for an ordinary write
     * @param send null for a duplicate, and for a FIRE_AND_FORGET message that is not stored
     */
    private record Claimed(
            Member member, @Nullable LiveStream stream, @Nullable PendingSend send) {}

    /**
     * Stores the messages and the note, makes the messages deliverable, and returns the note's
     * reference. After a failure nothing is sent, and the capacity stays taken.
     *
     * @param least the durability of the write, unless a queue has a higher one
     */
    public long send(List<Member> members, byte[] note, Durability least) {
        List<Claimed> claimed = new ArrayList<>(members.size());
        List<StoredMessage> messages = new ArrayList<>(members.size());
        List<StreamStore.Append> appends = new ArrayList<>(0);
        long[] refs;
        try {
            claimAll(members, claimed);
            Durability level = least;
            for (Claimed one : claimed) {
                if (one.send != null) {
                    if (one.stream == null) {
                        messages.add(one.send.message);
                    } else {
                        appends.add(
                                new StreamStore.Append(
                                        one.stream.store(),
                                        one.send.message,
                                        one.member.queue.writer().marks(one.send)));
                    }
                    level =
                            one.member.queue.settings().durability() == Durability.DISK
                                    ? Durability.DISK
                                    : level;
                }
            }
            refs =
                    shared.store.putAll(
                            shared.random.nextLong() | 1, messages, List.of(note), appends, level);
        } catch (MpregException e) {
            for (Claimed one : claimed) {
                if (one.send != null) {
                    one.member.queue.writer().withdraw(one.send);
                    one.send.outcome.completeExceptionally(e);
                }
            }
            throw e;
        }
        shared.batches.during(() -> accept(claimed, refs, messages.size() + 1));
        return refs[messages.size()];
    }

    private void claimAll(List<Member> members, List<Claimed> into) {
        Set<Deduplication.FirstSend> own = new HashSet<>();
        try {
            for (Member member : members) {
                LiveStream stream = member.stream();
                boolean urgent = stream == null && member.isFireAndForget();
                into.add(
                        new Claimed(
                                member,
                                stream,
                                urgent ? null : claim(member, stream != null, own)));
            }
        } finally {
            if (claiming.isHeldByCurrentThread()) {
                claiming.unlock();
            }
        }
    }

    /**
     * Returns the send of a member, or null if it is a duplicate or its temporary queue has ended.
     */
    private @Nullable PendingSend claim(
            Member member, boolean appended, Set<Deduplication.FirstSend> own) {
        LiveQueue queue = member.queue;
        StoredMessage message = member.message;
        try {
            queue.admit();
        } catch (MpregException e) {
            if (queue.definition().isTemporary()) {
                return null;
            }
            throw e;
        }
        List<DedupeKey> keys = member.deadReason == null ? queue.writer().keys(message) : List.of();
        PendingSend send = new PendingSend(queue, message, appended, keys, null);
        if (!keys.isEmpty()) {
            if (!claiming.isHeldByCurrentThread()) {
                claiming.lock();
            }
            Deduplication.FirstSend first;
            while ((first = queue.writer().claim(send, false)) != null) {
                if (own.contains(first) || succeeds(first.outcome())) {
                    return null;
                }
            }
            own.add(send.first());
        }
        if (message.head().terms().isDirected()) {
            send.address(queue.call(s -> s.intake().address()));
        }
        return send;
    }

    private boolean succeeds(CompletableFuture<SendReceipt> outcome) {
        if (!outcome.isDone()) {
            shared.store.drive();
        }
        return outcome.handle((receipt, failure) -> failure == null).join();
    }

    private void accept(List<Claimed> claimed, long[] refs, int firstOffset) {
        int next = 0;
        int nextOffset = firstOffset;
        for (Claimed one : claimed) {
            LiveQueue queue = one.member.queue;
            StoredMessage message = one.member.message;
            String deadReason = one.member.deadReason;
            if (one.send != null && deadReason == null) {
                one.send.reached(
                        refs[one.stream == null ? next++ : nextOffset++],
                        queue.settings().durability());
                continue;
            }
            queue.writer().releaseCapacity(message.content().size());
            if (deadReason != null) {
                queue.writer().acceptDead(refs[next++], message, deadReason);
            } else if (one.stream == null && one.member.isFireAndForget()) {
                sendUrgent(queue, message);
            }
        }
    }

    private static void sendUrgent(LiveQueue queue, StoredMessage message) {
        try {
            queue.writer().send(message);
        } catch (MpregException e) {
            LOG.log(
                    Logger.Level.WARNING,
                    "FIRE_AND_FORGET message {0} is dropped: {1}",
                    message.head().id(),
                    LogText.of(e.getMessage()));
        }
    }
}
