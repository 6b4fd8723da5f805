package io.mpreg.ledger.app;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.Publication;

/** The ledger's queues and topics. */
public final class Routes {

    public static final String QUEUE = "ledger-entries";
    public static final String BOUND_QUEUE = "ledger-bound";
    public static final String RECEIPTS = "ledger-receipts";
    public static final String NUMBERS = "ledger-numbers";

    /** The entries that fill a queue or a persistent name. */
    public static final int DEPTH = 16;

    static final String BATCHED_QUEUE = "ledger-batched";
    static final String STREAM = "ledger-stream";
    static final String POSTED = "ledger.posted";
    static final String BOOKED = "ledger.booked";

    private Routes() {}

    /** Sends an entry to each kind of method but the schedule. */
    public static void send(MpregClient mpreg, Entry entry, Headers headers) {
        QueueMessage message = QueueMessage.of(entry).headers(headers).orderingKey(entry.key());
        mpreg.queues().send(QUEUE, message);
        mpreg.queues().send(BATCHED_QUEUE, message);
        mpreg.queues().send(STREAM, message);
        mpreg.topics()
                .publish(
                        Publication.on(POSTED)
                                .payload(entry)
                                .headers(headers)
                                .guarantee(Guarantee.AT_LEAST_ONCE)
                                .copies(CopyOptions.NONE.orderingKey(entry.key())));
    }
}
