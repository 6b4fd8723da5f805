package io.mpreg.bench.pubsub.artemis;

import io.mpreg.bench.peer.PeerProcess;
import io.mpreg.bench.pubsub.Carrier;
import io.mpreg.bench.pubsub.TopicPeer;
import io.mpreg.bench.server.Servers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Two brokers, a process each, with static cluster connections over loopback. The publisher uses
 * one and the subscribers the other.
 */
public final class ArtemisCluster implements TopicPeer {

    private static final String PINNED = "?useTopologyForLoadBalancing=false";

    private final List<PeerProcess> brokers = new ArrayList<>();
    private int first;
    private int second;

    @Override
    public void start(int port) throws Exception {
        first = port;
        second = Servers.freePort(port + 1);
        brokers.add(PeerProcess.java(TopicBroker.class, first, Integer.toString(second)));
        brokers.add(PeerProcess.java(TopicBroker.class, second, Integer.toString(first)));
    }

    @Override
    public Carrier carrier(int bytes, int connections, int each, IntConsumer received)
            throws Exception {
        return new ArtemisCarrier(
                TopicBroker.url(first) + PINNED,
                TopicBroker.url(second) + PINNED,
                ArtemisCarrier.TOPIC,
                bytes,
                connections,
                each,
                received);
    }

    @Override
    public Map<String, Object> settings() {
        return TopicBroker.settings("core, no wildcard; two brokers without duplicate detection");
    }

    @Override
    public void close() throws Exception {
        for (PeerProcess broker : brokers) {
            broker.close();
        }
    }
}
