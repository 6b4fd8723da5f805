package io.mpreg.bench.pubsub.artemis;

import io.mpreg.bench.peer.PeerFacts;
import java.util.Map;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.CoreAddressConfiguration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.impl.ActiveMQServerImpl;

/**
 * The process of an Artemis broker without persistence and, as its manual advises for throughput,
 * without direct delivery.
 */
public final class TopicBroker {

    static final int PRODUCER_WINDOW = 1 << 20;

    private TopicBroker() {}

    /** Serves the port in the argument. */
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
