package io.mpreg.engine.pubsub.deliver;

import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.route.UnifiedMessage;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Moves the pending messages of a departed member to the rest of its group. Members with room get
 * them immediately. If all are full, the chosen member's policy applies. Under BLOCK the messages
 * wait here, as long as some member takes one within each block time.
 *
 * <p>A waiting handover holds no thread.
 *
 * <p><b>Threads.</b> Run by one thread at a time.
 */
final class GroupHandover implements Runnable {

    private static final Logger LOG = System.getLogger(GroupHandover.class.getName());

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(10);

    private final ExchangeContext shared;
    private final String group;
    private final ArrayDeque<UnifiedMessage> left;
    private long deadline;
    private long bytes;
    private long counted;

    GroupHandover(ExchangeContext shared, String group, List<UnifiedMessage> left) {
        this.shared = shared;
        this.group = group;
        this.left = new ArrayDeque<>(left);
        this.deadline = nextDeadline();
        left.forEach(message -> bytes += MessageWeight.of(message));
    }

    @Override
    public void run() {
        int before = left.size();
        offerAll(shared.platform.clock().nanos() - deadline >= 0);
        if (left.size() < before) {
            deadline = nextDeadline();
        }
        if (!mayWait()) {
            offerAll(true);
        }
        if (left.isEmpty()) {
            shared.groups.handoverBytes().addAndGet(-counted);
        } else {
            shared.platform.timers().schedule(RETRY_INTERVAL, this::retry);
        }
    }

    private void offerAll(boolean insist) {
        while (!left.isEmpty() && offer(left.getFirst(), insist)) {
            bytes -= MessageWeight.of(left.removeFirst());
        }
    }

    /*
     * All handovers together are limited to the bytes of one buffer; a single one may exceed
     * that.
     */
    private boolean mayWait() {
        long all = shared.groups.handoverBytes().addAndGet(bytes - counted);
        counted = bytes;
        return all <= shared.settings.bufferBytes() || all == bytes;
    }

    private long nextDeadline() {
        return shared.platform.clock().nanos() + shared.settings.blockTime().toNanos();
    }

    /* Returns whether the message was taken or dropped. */
    private boolean offer(UnifiedMessage message, boolean insist) {
        SubscriberGroup to = shared.groups.group(group);
        OfferResult offered = to == null ? OfferResult.ENDED : to.offer(message, insist);
        SubscriberGroup.settle(shared, group, message, offered);
        return offered != OfferResult.FULL;
    }

    private void retry() {
        try {
            shared.platform.workers().execute(this);
        } catch (RuntimeException e) {
            LOG.log(Logger.Level.DEBUG, "no thread to hand messages over to a group", e);
            shared.platform.timers().schedule(RETRY_INTERVAL, this::retry);
        }
    }
}
