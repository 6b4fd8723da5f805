package io.mpreg.bench.pubsub;

import io.nats.client.Connection;
import io.nats.client.Dispatcher;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A carrier through NATS with its official Java client. */
final class NatsClientCarrier implements Carrier {

    private final List<Connection> connections = new ArrayList<>();
    private final Connection publisher;
    private final byte[] payload;
    private final String topic;

    NatsClientCarrier(
            String from,
            String to,
            String root,
            int bytes,
            int subscribing,
            int each,
            DeliveryCounts tally)
            throws Exception {
        for (int c = 0; c < subscribing; c++) {
            Connection connection = connect(to);
            Dispatcher dispatcher = connection.createDispatcher();
            for (int s = 0; s < each; s++) {
                int receiver = c * each + s;
                dispatcher.subscribe(root + ".*.updated", message -> tally.received(receiver));
            }
            connection.flush(null);
        }
        publisher = connect(from);
        // The server may be shared with the bare client, whose topic differs.
        topic = root + ".orders.updated";
        payload = new byte[bytes];
        Arrays.fill(payload, (byte) 'x');
    }

    private Connection connect(String url) throws IOException, InterruptedException {
        Connection connection = Nats.connect(Options.builder().server(url).build());
        connections.add(connection);
        return connection;
    }

    @Override
    public void publish() {
        publisher.publish(topic, payload);
    }

    @Override
    public void flush() {
        // The client flushes on its own thread.
    }

    @Override
    public void close() throws InterruptedException {
        for (Connection connection : connections) {
            connection.close();
        }
    }
}
