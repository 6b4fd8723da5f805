package io.mpreg.engine.transport;

import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.bin.PartCodec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the waiting messages of an {@link Outbox} and decides which of them share a frame.
 *
 * <ul>
 *   <li>Replies and control messages go first, but leave a quarter of the frame to pushes. A push
 *       that has not fitted beside them gets the next frame.
 *   <li>No push passes the reply that announces its receiver.
 *   <li>A publication for several subscriptions is sent once, unless that would reorder one of
 *       them.
 *   <li>A long message is split and sends one part per frame. Replies may pass it; pushes may not.
 * </ul>
 *
 * <p><b>Threads.</b> Guarded by the outbox lock.
 */
final class FramePlanner {

    /**
     * Number of corked messages that trigger a frame. If all calls in flight shared one frame, each
     * end would idle while the other works.
     */
    private static final int FLUSH_MESSAGES = 24;

    /** Number of waiting pushes that are searched for the same publication. */
    private static final int JOIN_LOOKAHEAD = 8;

    private static final int MAX_RECIPIENTS = 1000;

    private final OutboxSettings settings;
    private final OutgoingQueue urgent = new OutgoingQueue();
    private final OutgoingQueue pushes = new OutgoingQueue();
    private PeerCapabilities peer = PeerCapabilities.NONE;
    private long bytes;
    private long transfers;

    /** The position behind the last urgent message that no push may pass. */
    private long barrier;

    /** True if the first push was too long for the rest of the last frame. */
    private boolean pushIsDue;

    /** The message that is being sent in parts. Its bytes count until the last part has left. */
    private @Nullable LongMessage splitting;

    FramePlanner(OutboxSettings settings) {
        this.settings = settings;
    }

    void configure(PeerCapabilities capabilities) {
        peer = capabilities;
    }

    long bytes() {
        return bytes;
    }

    int messages() {
        return urgent.size() + pushes.size();
    }

    boolean hasFullFrame() {
        return bytes >= settings.batchBytes();
    }

    /** Returns whether corked messages should leave without waiting for the flush. */
    boolean isWorthAFrame() {
        return hasFullFrame() || messages() >= FLUSH_MESSAGES;
    }

    /**
     * Queues a message, or returns false if it exceeds the capacity. A lone message always fits.
     */
    boolean add(Outgoing message, boolean isUrgent) {
        int waiting = messages();
        int size = message.size();
        if (waiting > 0
                && (waiting >= settings.maxMessages() || bytes + size > settings.maxBytes())) {
            return false;
        }
        (isUrgent ? urgent : pushes).addLast(message);
        if (message.precedesPushes()) {
            barrier = urgent.tail();
        }
        bytes += size;
        return true;
    }

    /**
     * Joins a publication to a waiting push or queues a new push. Returns false if there is no
     * room.
     */
    boolean addPublication(Recipient to, UnifiedMessage message, boolean replayed) {
        if (to.isJoinable() && !replayed && join(to, message)) {
            return true;
        }
        long position = pushes.tail();
        RecipientList recipients =
                pushes.get(position - 1) instanceof Push last && last.recipients().startsWith(to)
                        ? last.recipients()
                        : new RecipientList(to);
        if (!add(new Push(recipients, message, replayed), false)) {
            return false;
        }
        to.lastPosition = position;
        return true;
    }

    /* Starts behind the recipient's latest push, which keeps its publications in order. */
    private boolean join(Recipient to, UnifiedMessage message) {
        long from = Math.max(pushes.head(), to.lastPosition + 1);
        long end = Math.min(pushes.tail(), from + JOIN_LOOKAHEAD);
        for (long position = from; position < end; position++) {
            if (pushes.get(position) instanceof Push push && canCarry(push, message)) {
                bytes += push.add(to);
                to.lastPosition = position;
                return true;
            }
        }
        return false;
    }

    private static boolean canCarry(Push push, UnifiedMessage message) {
        // The id alone is not enough: a publisher may use one id for different messages.
        return push.message().equals(message)
                && !push.replayed()
                && push.recipientCount() < MAX_RECIPIENTS
                && push.recipients().get(0).isJoinable();
    }

    /**
     * Moves the messages of the next frame into an empty list.
     *
     * @return their size in bytes, not counting a part of a long message
     */
    int nextFrame(List<Outgoing> frame) {
        takePart(frame);
        int limit = settings.batchBytes();
        int taken;
        if (pushIsDue && mayPush()) {
            pushIsDue = false;
            taken = take(pushes, frame, 0, limit);
        } else {
            taken = take(urgent, frame, 0, pushes.size() == 0 ? limit : limit - limit / 4);
            if (mayPush()) {
                long first = pushes.head();
                taken = take(pushes, frame, taken, limit);
                pushIsDue = pushes.size() > 0 && pushes.head() == first;
            }
        }
        bytes -= taken;
        if (frame.isEmpty()) {
            // A long message may just have reached the head of its queue.
            takePart(frame);
        }
        return taken;
    }

    private boolean mayPush() {
        return splitting == null && urgent.head() >= barrier;
    }

    private int take(OutgoingQueue from, List<Outgoing> frame, int taken, int limit) {
        int sum = taken;
        Outgoing message;
        while ((message = from.get(from.head())) != null) {
            int size = message.size();
            if (peer.parts() && size > PartCodec.SPLIT_THRESHOLD) {
                if (splitting == null) {
                    splitting = new LongMessage(message, ++transfers, peer.packFrom());
                    from.removeFirst();
                }
                break;
            }
            if (!frame.isEmpty() && sum + size > limit) {
                break;
            }
            frame.add(message);
            sum += size;
            from.removeFirst();
        }
        return sum;
    }

    private void takePart(List<Outgoing> frame) {
        LongMessage message = splitting;
        if (message == null) {
            return;
        }
        if (message.isFinished()) {
            splitting = null;
            bytes -= message.whole();
        } else {
            frame.add(message);
        }
    }

    void clear() {
        bytes = 0;
        splitting = null;
        pushIsDue = false;
        urgent.clear();
        pushes.clear();
    }
}
