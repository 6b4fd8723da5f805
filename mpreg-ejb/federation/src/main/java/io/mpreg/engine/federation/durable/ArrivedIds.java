package io.mpreg.engine.federation.durable;

import io.mpreg.api.Ulid;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.MemberOutboxes;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.OutboxPolicy;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.core.StateLog;
import io.mpreg.engine.federation.relay.Relay;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The keys of the last delivered messages of each sending node. They outnumber its window, so a
 * repetition is recognised however late it comes. Every gateway of the cluster stores them, and so
 * do their {@link IdReplicas}.
 *
 * <p><b>Threads.</b> Confined to the store loop.
 */
final class ArrivedIds {

    /** The limit of sending nodes; the one that has been silent longest is forgotten. */
    static final int MAX_SENDERS = 1_000;

    private static final int KEYS_PER_SENDER = 2 * ReliableSender.WINDOW;
    private static final int KEY_BYTES = 80;

    /** The bytes that wait for a gateway, beyond which it later gets all keys instead. */
    private static final int MAX_WAITING_BYTES = 1 << 20;

    private final FederationHost host;
    private final Relay relay;
    private final Map<String, Set<Ulid>> keys = new LinkedHashMap<>(16, 0.75f, true);
    private final StateLog log;
    private final IdReplicas replicas;

    /** The outboxes to the other gateways; empty for a node that is alone. */
    private final Optional<MemberOutboxes> standbys;

    ArrivedIds(FederationHost host, Relay relay, FederationQueues queues) {
        this.host = host;
        this.relay = relay;
        log = new StateLog(host, "arrived", () -> encode(keys));
        log.replay(this::remember);
        replicas = new IdReplicas(host, relay, queues, this::remember, this::bySender);
        OutboxPolicy policy =
                OutboxPolicy.dropBeyond(MAX_WAITING_BYTES, host.memory)
                        .repairedBy(this::sendAllKeys);
        standbys = host.node.cluster().map(cluster -> cluster.outboxes(Lane.BULK, policy));
        host.node.cluster().ifPresent(this::join);
    }

    private void join(Cluster cluster) {
        cluster.onFrame(
                FrameType.FEDERATION_ARRIVED,
                (from, bytes, offset, length) -> {
                    byte[] record = Arrays.copyOfRange(bytes, offset, offset + length);
                    host.storeLoop.execute(
                            () -> {
                                remember(record);
                                log.append(record);
                            });
                });
        cluster.catalog()
                .watch(
                        Relay.GATEWAYS,
                        (gateway, key, value) -> {
                            if (value != null) {
                                sendAllKeys(gateway);
                            }
                        });
    }

    /* Only the active gateway's keys are sure to be the latest; older ones would displace them. */
    private void sendAllKeys(Member gateway) {
        host.storeLoop.execute(
                () -> {
                    if (!keys.isEmpty()
                            && relay.gateways().stream().limit(1).anyMatch(this::isSelf)) {
                        send(gateway, encode(keys));
                    }
                });
    }

    private boolean isSelf(Member gateway) {
        return host.node.cluster().map(cluster -> cluster.self().equals(gateway)).orElse(true);
    }

    private void send(Member gateway, byte[] record) {
        if (!isSelf(gateway)) {
            standbys.orElseThrow().to(gateway).send(FrameType.FEDERATION_ARRIVED, record);
        }
    }

    /** Returns whether this gateway knows the keys that earlier ones have stored. */
    boolean isComplete() {
        return replicas.isRead();
    }

    boolean contains(String sender, Ulid key) {
        return keys.getOrDefault(sender, Set.of()).contains(key);
    }

    /** Adds keys; the future completes when this node's disk and the replicas have them. */
    CompletableFuture<?> add(String sender, List<Ulid> delivered) {
        remember(sender, delivered);
        byte[] record = encode(Map.of(sender, delivered));
        relay.gateways().forEach(gateway -> send(gateway, record));
        return CompletableFuture.allOf(log.append(record), replicas.append(record));
    }

    private List<byte[]> bySender() {
        return keys.entrySet().stream()
                .map(one -> encode(Map.of(one.getKey(), one.getValue())))
                .toList();
    }

    private void remember(byte[] record) {
        decode(record).forEach(this::remember);
    }

    private void remember(String sender, List<Ulid> delivered) {
        Set<Ulid> known = keys.computeIfAbsent(sender, absent -> new LinkedHashSet<>());
        long before = known.size();
        delivered.forEach(known::remove);
        known.addAll(delivered);
        while (known.size() > KEYS_PER_SENDER) {
            known.remove(known.iterator().next());
        }
        host.memory.add((known.size() - before) * KEY_BYTES);
        if (keys.size() > MAX_SENDERS) {
            Iterator<Set<Ulid>> oldest = keys.values().iterator();
            host.memory.release((long) oldest.next().size() * KEY_BYTES);
            oldest.remove();
        }
    }

    private static byte[] encode(Map<String, ? extends Collection<Ulid>> all) {
        return BinaryWriter.record(
                out -> {
                    out.number(all.size());
                    all.forEach(
                            (sender, ids) -> out.text(sender).list(ids, (id, to) -> to.ulid(id)));
                });
    }

    private static Map<String, List<Ulid>> decode(byte[] record) {
        BinaryReader in = BinaryReader.record(record);
        Map<String, List<Ulid>> all = new LinkedHashMap<>();
        for (long left = in.number(); left > 0; left--) {
            all.put(in.text(), in.list(BinaryReader::ulid));
        }
        return all;
    }
}
