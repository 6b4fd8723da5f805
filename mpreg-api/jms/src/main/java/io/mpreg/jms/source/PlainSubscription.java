package io.mpreg.jms.source;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.spi.GapNotice;
import io.mpreg.jms.link.ConnectionScope;
import org.jspecify.annotations.Nullable;

/** The subscription of one consumer, which ends with it: a temporary queue with a binding. */
final class PlainSubscription implements Source {

    private final ConnectionScope scope;
    private final Interest interest;
    private volatile @Nullable TemporaryQueue queue;
    private volatile boolean closed;

    PlainSubscription(ConnectionScope scope, Interest interest) {
        this.scope = scope;
        this.interest = interest;
    }

    @Override
    public PullConsumer<Payload> open() {
        QueueClient queues = scope.queues();
        TemporaryQueue known = queue;
        if (known != null && !known.ended().toCompletableFuture().isDone()) {
            try {
                return Source.pull(
                        queues, scope.consumerOf(known.name()).group(GapNotice.GROUP), "");
            } catch (MpregException e) {
                if (e.code() != ErrorCode.NOT_FOUND) {
                    throw e;
                }
                known.close();
            }
        }
        TemporaryQueue made = create(queues);
        if (known != null) {
            scope.reports().report(gap());
        }
        return Source.pull(queues, scope.consumerOf(made.name()).group(GapNotice.GROUP), "");
    }

    private TemporaryQueue create(QueueClient queues) {
        TemporaryQueue made = queues.createTemporary(QueueType.PRIORITY);
        try {
            interest.bind(queues, ConsumerSpec.of(made.name()).group(GapNotice.GROUP));
        } catch (RuntimeException e) {
            made.close();
            throw e;
        }
        queue = made;
        if (closed) {
            made.close();
        }
        return made;
    }

    private MpregException gap() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "a subscription to '"
                        + interest.pattern()
                        + "' was lost with its messages, because its queue was full, deleted or out"
                        + " of reach, and has begun again; a durable"
                        + " subscription would have kept them");
    }

    @Override
    public boolean hasDropped(String name) {
        TemporaryQueue known = queue;
        return closed || known == null || !known.name().equals(name);
    }

    @Override
    public void close() {
        closed = true;
        TemporaryQueue known = queue;
        if (known != null) {
            known.close();
        }
    }
}
