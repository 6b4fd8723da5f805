package io.mpreg.engine.pubsub.deliver;

import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.route.UnifiedMessage;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;

/**
 * What waited for a member of a group that left, on its way to those that are still there. Who has
 * room gets it at once. If nobody has, the policy of the one whose turn it is decides; for a member
 * that makes publishers wait the rest waits here, as long as somebody takes something within the
 * time that a publisher would wait.
 *
 * <p>It holds no thread while it waits.
 *
 * <p><b>Threads.</b> Run by one thread at a time.
 */
final class GroupHandover implements Runnable {

    private static final Logger LOG = System.getLogger(GroupHandover.class.getName());

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(10);

    private final ExchangeContext hub;
    private final String group;
    private final ArrayDeque<UnifiedMessage> left;
    private long deadline;
    private long bytes;
    private long counted;

    GroupHandover(ExchangeContext hub, String group, List<UnifiedMessage> left) {
        this.hub = hub;
        this.group = group;
        this.left = new ArrayDeque<>(left);
        this.deadline = nextDeadline();
        left.forEach(message -> bytes += MessageWeight.of(message));
    }

    @Override
    public void run() {
        int before = left.size();
        offerAll(hub.platform.clock().nanos() - deadline >= 0);
        if (left.size() < before) {
            deadline = nextDeadline();
        }
        if (!mayWait()) {
            offerAll(true);
        }
        if (left.isEmpty()) {
            hub.groups.handoverBytes().addAndGet(-counted);
        } else {
            hub.platform.timers().schedule(RETRY_INTERVAL, this::retry);
        }
    }

    private void offerAll(boolean insist) {
        while (!left.isEmpty() && offer(left.getFirst(), insist)) {
            bytes -= MessageWeight.of(left.removeFirst());
        }
    }

    /* All of a node that wait may take what one mailbox may, or one of them alone. */
    private boolean mayWait() {
        long all = hub.groups.handoverBytes().addAndGet(bytes - counted);
        counted = bytes;
        return all <= hub.settings.bufferBytes() || all == bytes;
    }

    private long nextDeadline() {
        return hub.platform.clock().nanos() + hub.settings.blockTime().toNanos();
    }

    /* Whether it need not wait any more. */
    private boolean offer(UnifiedMessage message, boolean insist) {
        SubscriberGroup to = hub.groups.group(group);
        if (to == null) {
            SubscriberGroup.dropUnclaimed(hub, group, message);
            return true;
        }
        OfferResult offered = to.offer(message, insist);
        if (offered == OfferResult.ENDED) {
            SubscriberGroup.dropUnclaimed(hub, group, message);
        }
        return offered != OfferResult.FULL;
    }

    private void retry() {
        try {
            hub.platform.workers().execute(this);
        } catch (RuntimeException e) {
            LOG.log(Logger.Level.DEBUG, "no thread to hand messages on", e);
            hub.platform.timers().schedule(RETRY_INTERVAL, this::retry);
        }
    }
}
