package io.mpreg.jms.link;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.transaction.DeferredOperations;
import java.time.Clock;

/**
 * The things that the sessions of one connection share.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param operations the source of the ids of messages and transactions
 */
public record ConnectionScope(
        NodeLink link,
        ConnectionThreads threads,
        ConnectionOptions options,
        ExceptionReports reports,
        DeferredOperations operations,
        KnownQueues known) {

    public static ConnectionScope of(
            NodeLink link, ConnectionThreads threads, ConnectionOptions options) {
        return new ConnectionScope(
                link,
                threads,
                options,
                new ExceptionReports(threads),
                new DeferredOperations(Codecs.plain(), Clock.systemUTC()),
                new KnownQueues(threads));
    }

    /** Returns the scope of a further connection by the same client, which is cheap to make. */
    public ConnectionScope sibling(NodeLink other, ConnectionOptions own) {
        return new ConnectionScope(
                other, threads.borrowed(), own, new ExceptionReports(threads), operations, known);
    }

    /** Returns the specification of a consumer of a queue. */
    public ConsumerSpec consumerOf(String queue) {
        return ConsumerSpec.of(queue).keyAffinity(options.keepGroups());
    }

    /** Returns the client for the next operation. */
    public MpregClient client() {
        return link.client();
    }

    /** Returns the queues for the next operation. */
    public QueueClient queues() {
        return client().queues();
    }
}
