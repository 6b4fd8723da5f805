package io.mpreg.engine.session.poll;

import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.session.spi.PollAnswer;
import io.mpreg.engine.session.spi.PollSpec;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.transport.SizeEstimate;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** The messages for one poll, whose copies count against the quota until they are sent. */
final class PolledMessages implements PollAnswer {
    /** The bytes after which an answer takes no further message. */
    static final int MAX_BYTES = 4 << 20;

    private static final Refusal BROKEN =
            Refusal.requeue("the answer to the worker's poll broke off");

    private final PolledDeliveries held;
    private final Permissions user;
    private final List<PolledDelivery> deliveries = new ArrayList<>();
    private final List<Map<String, Object>> messages = new ArrayList<>();
    private final AtomicBoolean untoldGap;
    private final boolean truncated;
    private long bytes;

    /** A delivery that no poll has yet, and its message. */
    record Arrival(PolledDelivery held, Map<String, Object> message) {}

    /**
     * Takes from the arrivals as many as a poll asks for.
     *
     * @param untoldGap is reset once an answer that reports it has been sent
     */
    PolledMessages(
            PolledDeliveries held,
            Permissions user,
            PollSpec poll,
            Deque<Arrival> arrivals,
            AtomicBoolean untoldGap) {
        this.untoldGap = untoldGap;
        this.truncated = untoldGap.get();
        this.held = held;
        this.user = user;
        while (!arrivals.isEmpty() && messages.size() < poll.max() && bytes < MAX_BYTES) {
            Arrival next = arrivals.remove();
            // The worker learns of a failed extension when it uses its receipt.
            poll.ackTimeout().ifPresent(time -> held.extend(next.held, time));
            next.message.put(
                    "ackTimeoutMs",
                    Deadlines.millis(poll.ackTimeout().orElseGet(next.held.delivery::ackTimeout)));
            deliveries.add(next.held);
            messages.add(next.message);
            bytes += SizeEstimate.of(next.message);
        }
        held.quota.add(user, bytes);
    }

    @Override
    public List<Map<String, Object>> messages() {
        return messages;
    }

    @Override
    public boolean truncated() {
        return truncated;
    }

    @Override
    public void unseen() {
        held.quota.release(user, bytes);
        deliveries.forEach(one -> held.giveBack(one, Refusal.release()));
    }

    @Override
    public void sent(boolean whole) {
        held.quota.release(user, bytes);
        if (!whole) {
            deliveries.forEach(one -> held.giveBack(one, BROKEN));
        } else if (truncated) {
            untoldGap.set(false);
        }
    }
}
