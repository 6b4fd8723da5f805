package io.mpreg.bench.pubsub.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.topic.ITopic;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.pubsub.Carrier;
import io.mpreg.bench.pubsub.TopicPeer;
import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Two members of Hazelcast, bound to loopback. One publishes in batches, on a topic whose partition
 * it owns, and the other listens: a message crosses one connection.
 */
public final class MemberTopic implements TopicPeer {
    private final List<HazelcastInstance> members = new ArrayList<>();

    @Override
    public void start(int port) throws IOException {
        member(port, port);
        member(Servers.freePort(port + 1), port);
    }

    private void member(int port, int seed) {
        Config config =
                new Config()
                        .setClusterName("mpreg-bench-topics")
                        .setProperty("hazelcast.logging.type", "none")
                        .setProperty("hazelcast.phone.home.enabled", "false")
                        .setProperty("hazelcast.socket.bind.any", "false")
                        .setProperty("hazelcast.wait.seconds.before.join", "0");
        NetworkConfig network = config.getNetworkConfig();
        network.setPort(port).setPortAutoIncrement(false).setReuseAddress(true);
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        JoinConfig join = network.getJoin();
        join.getMulticastConfig().setEnabled(false);
        join.getAutoDetectionConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).addMember("127.0.0.1:" + seed);
        members.add(Hazelcast.newHazelcastInstance(config));
    }

    @Override
    public Carrier carrier(int bytes, int connections, int each, IntConsumer received) {
        HazelcastInstance publisher = members.get(0);
        String name =
                IntStream.range(0, 1000)
                        .mapToObj(n -> "bench" + n)
                        .filter(
                                one ->
                                        publisher
                                                .getCluster()
                                                .getLocalMember()
                                                .equals(
                                                        publisher
                                                                .getPartitionService()
                                                                .getPartition(one)
                                                                .getOwner()))
                        .findFirst()
                        .orElseThrow();
        IntStream.range(0, connections * each)
                .forEach(
                        receiver ->
                                members.get(1)
                                        .getTopic(name)
                                        .addMessageListener(message -> received.accept(receiver)));
        return new Batches(publisher.getTopic(name), new byte[bytes]);
    }

    @Override
    public Map<String, Object> settings() {
        return PeerFacts.library(PeerFacts.versionOf(Hazelcast.class))
                .with(
                        Map.of(
                                "client",
                                "ITopic.publishAllAsync between two members",
                                "server",
                                "none; both members in one process, over TCP"));
    }

    @Override
    public void close() {
        members.forEach(member -> member.getLifecycleService().terminate());
    }

    private static final class Batches implements Carrier {
        private final ITopic<byte[]> topic;
        private final byte[] payload;
        private int waiting;

        Batches(ITopic<byte[]> topic, byte[] payload) {
            this.topic = topic;
            this.payload = payload;
        }

        @Override
        public void publish() {
            waiting++;
        }

        @Override
        public void flush() {
            topic.publishAllAsync(Collections.nCopies(waiting, payload));
            waiting = 0;
        }

        @Override
        public void close() {
            topic.destroy();
        }
    }
}
