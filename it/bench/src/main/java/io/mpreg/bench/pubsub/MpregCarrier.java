package io.mpreg.bench.pubsub;

import io.mpreg.api.Payload;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** A carrier through an MPREG node, with the Java client. */
final class MpregCarrier implements Carrier {

    private static final long PAUSE_NS = 20_000;

    private final List<RemoteMpregClient> clients = new ArrayList<>();
    private final RemoteMpregClient publisher;
    private final Publication publication;
    private final boolean confirmed;

    /**
     * Connects, with {@code each} subscriptions on each connection to the node {@code to}, for
     * topics that begin with {@code root}.
     */
    MpregCarrier(
            String from,
            String to,
            String root,
            boolean confirmed,
            int bytes,
            int connections,
            int each,
            DeliveryCounts tally) {
        for (int c = 0; c < connections; c++) {
            RemoteMpregClient client = connect(to, "subscriber");
            for (int s = 0; s < each; s++) {
                int receiver = c * each + s;
                client.topics()
                        .subscribe(
                                SubscriptionSpec.of(root + ".*.created")
                                        .onSlow(SlowConsumerPolicy.DROP_NEWEST),
                                Payload.class,
                                message -> tally.received(receiver));
            }
        }
        this.confirmed = confirmed;
        publisher = connect(from, "publisher");
        // A text in JSON has two quotes around it.
        publication =
                Publication.on(root + ".orders.created")
                        .payload("x".repeat(Math.max(0, bytes - 2)));
    }

    private RemoteMpregClient connect(String url, String application) {
        RemoteMpregClient client =
                MpregClients.connect(RemoteOptions.to(url).application(application));
        clients.add(client);
        return client;
    }

    @Override
    public void publish() {
        if (!confirmed) {
            publisher.topics().publishUnconfirmed(publication);
            return;
        }
        // An immediate refusal means that the send buffer is full and has to drain.
        while (send().isCompletedExceptionally()) {
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private CompletableFuture<PublishReceipt> send() {
        return publisher.topics().publishAsync(publication).toCompletableFuture();
    }

    @Override
    public void flush() {
        // The client sends at once, and gathers while it is sending.
    }

    @Override
    public void close() {
        clients.forEach(RemoteMpregClient::close);
    }
}
