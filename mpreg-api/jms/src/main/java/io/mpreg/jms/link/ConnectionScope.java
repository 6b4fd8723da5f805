package io.mpreg.jms.link;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.transaction.DeferredOperations;
import java.time.Clock;
import java.util.function.Supplier;

/**
 * The things that the sessions of one connection share.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param operations the source of the ids of messages and transactions
 * @param edition finds the edition of a new consumer, on the thread that creates it
 */
public record ConnectionScope(
        NodeLink link,
        ConnectionThreads threads,
        ConnectionOptions options,
        ExceptionReports reports,
        DeferredOperations operations,
        KnownQueues known,
        Supplier<Edition> edition) {

    public static ConnectionScope of(
            NodeLink link, ConnectionThreads threads, ConnectionOptions options) {
        return new ConnectionScope(
                link,
                threads,
                options,
                new ExceptionReports(threads),
                new DeferredOperations(Codecs.plain(), Clock.systemUTC()),
                new KnownQueues(threads),
                () -> editionOf(link.client()));
    }

    /* A client that the application has given to its factory may have an edition of its own. */
    private static Edition editionOf(MpregClient client) {
        return client.edition().equals(Edition.DEFAULT)
                ? ApplicationEdition.current()
                : client.edition();
    }

    /** Returns the scope of a further connection by the same client, which is cheap to make. */
    public ConnectionScope sibling(NodeLink other, ConnectionOptions own) {
        return new ConnectionScope(
                other,
                threads.borrowed(),
                own,
                new ExceptionReports(threads),
                operations,
                known,
                ApplicationEdition::current);
    }

    /** Returns this scope for consumers that are not created on a thread of their application. */
    public ConnectionScope inEdition(Edition own) {
        return new ConnectionScope(link, threads, options, reports, operations, known, () -> own);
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
