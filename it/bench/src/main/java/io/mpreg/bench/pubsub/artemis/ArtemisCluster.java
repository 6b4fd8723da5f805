package io.mpreg.bench.pubsub.artemis;

import io.mpreg.bench.pubsub.Carrier;
import io.mpreg.bench.pubsub.TopicPeer;
import io.mpreg.bench.server.Servers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.config.ClusterConnectionConfiguration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.cluster.RemoteQueueBinding;
import org.apache.activemq.artemis.core.server.cluster.impl.MessageLoadBalancingType;
import org.apache.activemq.artemis.core.server.impl.ActiveMQServerImpl;

/**
 * Two embedded brokers with static cluster connections over loopback. The publisher uses one and
 * the subscribers the other.
 */
public final class ArtemisCluster implements TopicPeer {
    private final List<ActiveMQServerImpl> servers = new ArrayList<>();
    private String first = "";
    private String second = "";

    @Override
    public void start(int port) throws Exception {
        first = "tcp://127.0.0.1:" + port;
        second = "tcp://127.0.0.1:" + Servers.freePort(port + 1);
        broker(first, second);
        broker(second, first);
    }

    private void broker(String own, String other) throws Exception {
        ActiveMQServerImpl server =
                new ActiveMQServerImpl(
                        new ConfigurationImpl()
                                .setPersistenceEnabled(false)
                                .setSecurityEnabled(false)
                                .setJMXManagementEnabled(false)
                                .addAcceptorConfiguration("tcp", own + "?directDeliver=false")
                                .addConnectorConfiguration("own", own)
                                .addConnectorConfiguration("other", other)
                                .addClusterConfiguration(
                                        new ClusterConnectionConfiguration()
                                                .setName("bench")
                                                .setConnectorName("own")
                                                .setStaticConnectors(List.of("other"))
                                                .setMessageLoadBalancingType(
                                                        MessageLoadBalancingType.ON_DEMAND)
                                                .setDuplicateDetection(false)
                                                .setProducerWindowSize(-1)));
        servers.add(server);
        server.start();
    }

    @Override
    public Carrier carrier(int bytes, int connections, int each, IntConsumer received)
            throws Exception {
        String pinned = "?useTopologyForLoadBalancing=false";
        Carrier carrier =
                new ArtemisCarrier(
                        first + pinned,
                        second + pinned,
                        ArtemisCarrier.TOPIC,
                        bytes,
                        connections,
                        each,
                        received);
        long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        while (remoteSubscribers() < (long) connections * each) {
            if (System.nanoTime() - deadline > 0) {
                carrier.close();
                throw new IllegalStateException("the brokers of Artemis did not find each other");
            }
            Thread.sleep(50);
        }
        return carrier;
    }

    private long remoteSubscribers() throws Exception {
        return servers
                .get(0)
                .getPostOffice()
                .getBindingsForAddress(SimpleString.of(ArtemisCarrier.TOPIC))
                .getBindings()
                .stream()
                .filter(
                        binding ->
                                binding instanceof RemoteQueueBinding remote
                                        && remote.consumerCount() > 0)
                .count();
    }

    @Override
    public Map<String, Object> settings() {
        return Map.of(
                "client",
                "core, no wildcard",
                "server",
                "two brokers 2.44.0 in the process of the clients",
                "durable",
                false,
                "duplicateDetection",
                false,
                "windows",
                "unlimited");
    }

    @Override
    public void close() throws Exception {
        for (ActiveMQServerImpl server : servers) {
            server.stop();
        }
    }
}
