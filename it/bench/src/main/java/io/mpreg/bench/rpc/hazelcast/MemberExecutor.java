package io.mpreg.bench.rpc.hazelcast;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.ExecutionCallback;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IExecutorService;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.IdentifiedDataSerializable;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.rpc.CallPeer;
import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Two members of Hazelcast, bound to loopback; one submits tasks to the other's executor. */
@SuppressWarnings("NullAway.Init") // start() sets the fields
public final class MemberExecutor implements CallPeer {
    private static final int PORT = 15_801;
    private static final int FACTORY = 1;

    private final List<HazelcastInstance> members = new ArrayList<>();
    private IExecutorService executor;
    private Member provider;
    private Echo task;

    @Override
    public void start(int bytes) throws IOException {
        task = new Echo(new byte[bytes]);
        int first = Servers.freePort(PORT);
        provider = member(first, first).getCluster().getLocalMember();
        executor = member(Servers.freePort(first + 1), first).getExecutorService("bench");
    }

    private HazelcastInstance member(int port, int seed) {
        Config config =
                new Config()
                        .setClusterName("mpreg-bench-calls")
                        .setProperty("hazelcast.logging.type", "none")
                        .setProperty("hazelcast.phone.home.enabled", "false")
                        .setProperty("hazelcast.socket.bind.any", "false")
                        .setProperty("hazelcast.wait.seconds.before.join", "0");
        config.getSerializationConfig()
                .addDataSerializableFactory(FACTORY, type -> new Echo(new byte[0]));
        NetworkConfig network = config.getNetworkConfig();
        network.setPort(port).setPortAutoIncrement(false).setReuseAddress(true);
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        JoinConfig join = network.getJoin();
        join.getMulticastConfig().setEnabled(false);
        join.getAutoDetectionConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).addMember("127.0.0.1:" + seed);
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config);
        members.add(member);
        return member;
    }

    @Override
    public CompletionStage<?> call() {
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        executor.submitToMember(
                task,
                provider,
                new ExecutionCallback<byte[]>() {
                    @Override
                    public void onResponse(byte[] value) {
                        result.complete(value);
                    }

                    @Override
                    public void onFailure(Throwable failure) {
                        result.completeExceptionally(failure);
                    }
                });
        return result;
    }

    @Override
    public Map<String, Object> settings() {
        return PeerFacts.library(PeerFacts.versionOf(Hazelcast.class))
                .with(
                        Map.of(
                                "client",
                                "submitToMember between two members",
                                "server",
                                "none; both members in one process, over TCP"));
    }

    @Override
    public void close() {
        members.forEach(member -> member.getLifecycleService().terminate());
    }

    /** The task, in Hazelcast's fastest serialization. */
    private static final class Echo implements Callable<byte[]>, IdentifiedDataSerializable {
        private byte[] value;

        Echo(byte[] value) {
            this.value = value;
        }

        @Override
        public byte[] call() {
            return value;
        }

        @Override
        public int getFactoryId() {
            return FACTORY;
        }

        @Override
        public int getClassId() {
            return 1;
        }

        @Override
        public void writeData(ObjectDataOutput out) throws IOException {
            out.writeByteArray(value);
        }

        @Override
        public void readData(ObjectDataInput in) throws IOException {
            value = Objects.requireNonNull(in.readByteArray());
        }
    }
}
