package io.mpreg.engine.federation.durable;

import io.mpreg.api.Ulid;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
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
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The keys of the last delivered messages of each sending node. They outnumber its window, so a
 * repetition is recognised however late it comes. Every gateway of the cluster stores them.
 *
 * <p><b>Threads.</b> Confined to the store loop.
 */
final class ArrivedIds {

    /** The limit of sending nodes; the one that has been silent longest is forgotten. */
    static final int MAX_SENDERS = 1_000;

    private static final int KEYS_PER_SENDER = 2 * StreamSender.WINDOW;
    private static final int KEY_BYTES = 80;

    private final FederationHost host;
    private final Relay relay;
    private final Map<String, Set<Ulid>> keys = new LinkedHashMap<>(16, 0.75f, true);
    private final StateLog log;

    ArrivedIds(FederationHost host, Relay relay) {
        this.host = host;
        this.relay = relay;
        log = new StateLog(host, "arrived", () -> encode(keys));
        log.replay(record -> decode(record).forEach(this::remember));
        host.node.cluster().ifPresent(this::join);
    }

    private void join(Cluster cluster) {
        cluster.onFrame(
                FrameType.FEDERATION_ARRIVED,
                (from, bytes, offset, length) -> {
                    byte[] record = Arrays.copyOfRange(bytes, offset, offset + length);
                    host.storeLoop.execute(
                            () -> {
                                decode(record).forEach(this::remember);
                                log.append(record);
                            });
                });
        // Only the active gateway's keys are sure to be the latest; older ones would displace them.
        cluster.catalog()
                .watch(
                        Relay.GATEWAYS,
                        (gateway, key, value) ->
                                host.storeLoop.execute(
                                        () -> {
                                            if (value != null
                                                    && !keys.isEmpty()
                                                    && relay.gateways().indexOf(cluster.self())
                                                            == 0) {
                                                cluster.send(
                                                        gateway,
                                                        Lane.BULK,
                                                        FrameType.FEDERATION_ARRIVED,
                                                        encode(keys));
                                            }
                                        }));
    }

    boolean contains(String sender, Ulid key) {
        return keys.getOrDefault(sender, Set.of()).contains(key);
    }

    /** Adds keys; the future completes when they are on this node's disk. */
    CompletableFuture<?> add(String sender, List<Ulid> delivered) {
        remember(sender, delivered);
        byte[] record = encode(Map.of(sender, delivered));
        host.node
                .cluster()
                .ifPresent(
                        cluster ->
                                relay.gateways().stream()
                                        .filter(gateway -> !gateway.equals(cluster.self()))
                                        .forEach(
                                                gateway ->
                                                        cluster.send(
                                                                gateway,
                                                                Lane.BULK,
                                                                FrameType.FEDERATION_ARRIVED,
                                                                record)));
        return log.append(record);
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
