package io.mpreg.jms.source;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Registration;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.jms.link.ConnectionScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A durable or shared subscription, as one consumer sees it: a named queue with a binding. */
final class NamedSubscription implements Source {

    /** The time for which a subscription that is not durable waits for a lost consumer. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    private final ConnectionScope scope;
    private final SubscriptionName name;
    private final boolean shared;
    private final Interest interest;
    private final String queue;
    private volatile boolean opened;
    private volatile boolean dropped;

    NamedSubscription(
            ConnectionScope scope, SubscriptionName name, boolean shared, Interest interest) {
        this.scope = scope;
        this.name = name;
        this.shared = shared;
        this.interest = interest;
        this.queue = name.queue(shared, interest);
    }

    @Override
    @SuppressWarnings("try") // the lock is only held
    public PullConsumer<Payload> open() {
        MpregClient client = scope.client();
        if (opened && name.durable()) {
            // It must not begin again, empty and unnoticed, after somebody has deleted it.
            return consume(client.queues());
        }
        try (FencedLock held = name.lock(client)) {
            try {
                return begin(client.queues());
            } catch (MpregException e) {
                if (name.durable() || e.code() != ErrorCode.NOT_FOUND) {
                    throw e;
                }
                // The node takes no lock to delete an unused queue.
                return begin(client.queues());
            }
        }
    }

    private PullConsumer<Payload> begin(QueueClient queues) {
        define(queues);
        PullConsumer<Payload> consumer = consume(queues);
        opened = true;
        return consumer;
    }

    private PullConsumer<Payload> consume(QueueClient queues) {
        try {
            return Source.pull(queues, scope.consumerOf(queue).exclusive(!shared), "");
        } catch (MpregException e) {
            throw e.code() == ErrorCode.CONFLICT && !shared
                    ? conflict("has a consumer; close that, or use a shared subscription")
                    : e;
        }
    }

    /* The former queue goes last, so that a wrong selector costs no message. */
    private void define(QueueClient queues) {
        List<String> former = new ArrayList<>(name.queues(queues));
        boolean exists = former.remove(queue);
        List<Registration> occupied = new ArrayList<>();
        try {
            for (String other : former) {
                occupied.add(occupy(queues, other));
            }
            if (exists && !name.durable() && !opened) {
                // Its last consumer has crashed, unless it has one now.
                exists = !SubscriptionName.deleteIfIdle(queues, queue);
            }
            bind(queues, !exists && queues.create(spec()));
            former.forEach(queues::delete);
        } finally {
            occupied.forEach(Registration::close);
        }
    }

    private Registration occupy(QueueClient queues, String other) {
        if (!other.startsWith(name.prefix(shared))) {
            throw conflict(
                    (shared ? "is not shared" : "is shared")
                            + "; unsubscribe first, or choose another name");
        }
        return SubscriptionName.occupy(queues, other)
                .orElseThrow(
                        () ->
                                conflict(
                                        "has a consumer with another topic, selector or noLocal;"
                                                + " close that first, or choose another name"));
    }

    private QueueSpec spec() {
        QueueSpec.Builder spec = QueueSpec.builder(queue).type(QueueType.PRIORITY);
        return (name.durable() ? spec : spec.durability(Durability.MEMORY).unusedTimeout(GRACE))
                .build();
    }

    /* An existing queue is bound too: its creator may have crashed before it did that. */
    private void bind(QueueClient queues, boolean created) {
        try {
            interest.bind(queues, ConsumerSpec.of(queue));
        } catch (MpregException e) {
            if (created) {
                queues.delete(queue);
            }
            // Only the owner binds a queue, and other users may share it.
            if (created || e.code() != ErrorCode.FORBIDDEN) {
                throw e;
            }
        }
    }

    private MpregException conflict(String what) {
        return MpregException.of(ErrorCode.CONFLICT, name + " " + what);
    }

    @Override
    public boolean hasDropped(String any) {
        return dropped;
    }

    @Override
    @SuppressWarnings("try") // the lock is only held
    public void close() {
        if (name.durable() || !opened) {
            return;
        }
        try (FencedLock held = name.lock(scope.client())) {
            dropped = SubscriptionName.deleteIfIdle(scope.queues(), queue);
        } catch (MpregException e) {
            if (e.code() != ErrorCode.NOT_FOUND) {
                scope.reports().report(leftOver(e));
            }
        }
    }

    private MpregException leftOver(MpregException why) {
        return MpregException.of(
                why.code(),
                "queue '"
                        + queue
                        + "' of "
                        + name
                        + " was not removed; the node does so once it is unused: "
                        + why.getMessage(),
                Map.of("queue", queue),
                why);
    }
}
