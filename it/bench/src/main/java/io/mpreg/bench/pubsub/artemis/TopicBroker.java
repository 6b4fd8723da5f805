package io.mpreg.bench.pubsub.artemis;

import io.mpreg.bench.peer.PeerFacts;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.config.ClusterConnectionConfiguration;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.CoreAddressConfiguration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.cluster.impl.MessageLoadBalancingType;
import org.apache.activemq.artemis.core.server.impl.ActiveMQServerImpl;

/**
 * The process of an Artemis broker without persistence and, as its manual advises for throughput,
 * without direct delivery.
 */
public final class TopicBroker {

    static final int PRODUCER_WINDOW = 1 << 20;

    private TopicBroker() {}

    /**
     * Serves the port in the first argument, in a cluster with the broker at the second, if any.
     */
    public static void main(String[] args) throws Exception {
        String own = url(Integer.parseInt(args[0]));
        Configuration configuration =
                new ConfigurationImpl()
                        .setPersistenceEnabled(false)
                        .setSecurityEnabled(false)
                        .setJMXManagementEnabled(false)
                        .addAddressConfiguration(
                                new CoreAddressConfiguration()
                                        .setName(ArtemisCarrier.TOPIC)
                                        .addRoutingType(RoutingType.MULTICAST))
                        .addAcceptorConfiguration("tcp", own + "?directDeliver=false");
        if (args.length > 1) {
            configuration
                    .addConnectorConfiguration("own", own)
                    .addConnectorConfiguration("other", url(Integer.parseInt(args[1])))
                    .addClusterConfiguration(
                            new ClusterConnectionConfiguration()
                                    .setName("bench")
                                    .setConnectorName("own")
                                    .setStaticConnectors(List.of("other"))
                                    .setMessageLoadBalancingType(MessageLoadBalancingType.ON_DEMAND)
                                    .setDuplicateDetection(false)
                                    .setProducerWindowSize(PRODUCER_WINDOW));
        }
        new ActiveMQServerImpl(configuration).start();
        Thread.currentThread().join();
    }

    static String url(int port) {
        return "tcp://127.0.0.1:" + port;
    }

    /** Returns the settings to print with the results. */
    static Map<String, Object> settings(String client) {
        return PeerFacts.server(PeerFacts.versionOf(ActiveMQServerImpl.class))
                .with(
                        Map.of(
                                "client",
                                client,
                                "durable",
                                false,
                                "acknowledged",
                                "before delivery",
                                "directDeliver",
                                false,
                                "producerWindow",
                                PRODUCER_WINDOW));
    }
}
