package io.mpreg.bench.locks.hazelcast;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.IAtomicLong;
import com.hazelcast.cp.lock.FencedLock;
import com.hazelcast.map.IMap;
import io.mpreg.bench.Await;
import io.mpreg.bench.locks.LockPeer;
import io.mpreg.bench.locks.LockSubject;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.peer.PeerProcess;
import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Three members of Hazelcast in processes of their own, and three clients in this one. */
public final class MemberLocks implements LockPeer {
    private static final int PORT = 15_851;

    private final List<PeerProcess> members = new ArrayList<>();
    private final List<HazelcastInstance> clients = new ArrayList<>();

    @Override
    public List<LockSubject> start() throws IOException, InterruptedException {
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < LockSubject.NODES; i++) {
            ports.add(Servers.freePort(i == 0 ? PORT : ports.get(i - 1) + 1));
        }
        String[] addresses = ports.stream().map(port -> "127.0.0.1:" + port).toArray(String[]::new);
        // The members need the same access to the JDK for their full speed as this process has.
        List<String> access =
                ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                        .filter(option -> option.startsWith("--add-"))
                        .toList();
        for (int port : ports) {
            members.add(PeerProcess.java(access, LockMember.class, port, addresses));
        }
        for (int i = 0; i < LockSubject.NODES; i++) {
            clients.add(connect(addresses));
        }
        Await.until(
                () -> "a cluster of all members of Hazelcast",
                () ->
                        clients.stream()
                                .allMatch(
                                        one ->
                                                one.getCluster().getMembers().size()
                                                        == ports.size()));
        return List.of(fenced(), map());
    }

    private static HazelcastInstance connect(String[] addresses) {
        ClientConfig config =
                new ClientConfig()
                        .setClusterName(LockMember.CLUSTER)
                        .setProperty("hazelcast.logging.type", "none");
        config.getNetworkConfig().addAddress(addresses).getAutoDetectionConfig().setEnabled(false);
        return HazelcastClient.newHazelcastClient(config);
    }

    private LockSubject fenced() {
        // Each call of getLock asks the cluster, so an application keeps the proxy.
        List<Map<String, FencedLock>> proxies = new ArrayList<>();
        clients.forEach(client -> proxies.add(new ConcurrentHashMap<>()));
        List<IAtomicLong> counters =
                clients.stream().map(one -> one.getCPSubsystem().getAtomicLong("bench")).toList();
        return new LockSubject(
                "hazelcast",
                (client, name, action) -> {
                    FencedLock lock =
                            proxies.get(client)
                                    .computeIfAbsent(
                                            name, clients.get(client).getCPSubsystem()::getLock);
                    lock.lock();
                    try {
                        action.run();
                    } finally {
                        lock.unlock();
                    }
                },
                Optional.of(client -> increment(counters.get(client))),
                settings("FencedLock and IAtomicLong", "Raft log in memory only"));
    }

    /* On two cores, Hazelcast's own stages would start a thread for each callback. */
    private static CompletionStage<Long> increment(IAtomicLong counter) {
        CompletableFuture<Long> result = new CompletableFuture<>();
        var unused =
                counter.incrementAndGetAsync()
                        .whenCompleteAsync(
                                (value, failure) -> {
                                    if (failure == null) {
                                        result.complete(value);
                                    } else {
                                        result.completeExceptionally(failure);
                                    }
                                },
                                Runnable::run);
        return result;
    }

    private LockSubject map() {
        List<IMap<String, String>> maps =
                clients.stream().map(one -> one.<String, String>getMap("bench")).toList();
        return new LockSubject(
                "hazelcast-map",
                (client, name, action) -> {
                    maps.get(client).lock(name);
                    try {
                        action.run();
                    } finally {
                        maps.get(client).unlock(name);
                    }
                },
                Optional.empty(),
                settings("IMap.lock", "one backup in memory; no fence and no majority"));
    }

    private static Map<String, Object> settings(String client, String durability) {
        return new PeerFacts(PeerFacts.versionOf(Hazelcast.class), durability, true)
                .with(Map.of("client", client));
    }

    @Override
    public void close() throws InterruptedException {
        clients.forEach(client -> client.getLifecycleService().terminate());
        for (PeerProcess member : members) {
            member.close();
        }
    }
}
