package io.mpreg.bench.pubsub.artemis;

import io.mpreg.bench.peer.PeerProcess;
import io.mpreg.bench.pubsub.Carrier;
import io.mpreg.bench.pubsub.TopicPeer;
import java.util.Map;
import java.util.function.IntConsumer;

/** One broker of Artemis in a process of its own. */
@SuppressWarnings("NullAway.Init") // start() sets the fields
public final class ArtemisTopics implements TopicPeer {

    private PeerProcess broker;
    private String url;

    @Override
    public void start(int port) throws Exception {
        url = TopicBroker.url(port);
        broker = PeerProcess.java(TopicBroker.class, port);
    }

    @Override
    public Carrier carrier(int bytes, int connections, int each, IntConsumer received)
            throws Exception {
        return new ArtemisCarrier(
                url, url, ArtemisCarrier.PATTERN, bytes, connections, each, received);
    }

    @Override
    public Map<String, Object> settings() {
        return TopicBroker.settings("core");
    }

    @Override
    public void close() throws Exception {
        broker.close();
    }
}
