package io.mpreg.engine.cache.cluster;

import io.mpreg.api.Payload;
import io.mpreg.engine.cache.spi.CachePeers;
import io.mpreg.engine.time.HybridClock;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * A seeded network on a virtual clock that loses, duplicates, delays and reorders messages, and
 * isolates nodes.
 */
final class SimulatedNetwork {

    private static final Duration LINK = Duration.ofMillis(2);

    private final VirtualTime time;
    private final SplittableRandom random;
    private final Map<String, BiConsumer<String, Payload>> nodes = new LinkedHashMap<>();
    private final Map<String, Long> busyUntil = new HashMap<>();
    private final Map<String, Long> cut = new HashMap<>();
    private double loss;
    private double doubling;
    private double delay;
    long lost;
    long doubled;
    long delayed;
    long cuts;
    long delivered;
    long longestCutMillis;

    SimulatedNetwork(VirtualTime time, SplittableRandom random) {
        this.time = time;
        this.random = random;
    }

    void faults(double lossShare, double doublingShare, double delayShare) {
        loss = lossShare;
        doubling = doublingShare;
        delay = delayShare;
    }

    void heal() {
        faults(0, 0, 0);
        List.copyOf(cut.keySet()).forEach(this::join);
    }

    void cut(String node) {
        cut.putIfAbsent(node, time.millis());
        cuts++;
    }

    void join(String node) {
        Long since = cut.remove(node);
        if (since != null) {
            longestCutMillis = Math.max(longestCutMillis, time.millis() - since);
        }
    }

    CachePeers peers(String self) {
        HybridClock clock = new HybridClock(time);
        return new CachePeers() {
            @Override
            public long time() {
                return clock.next();
            }

            @Override
            public void transfer(String peer, String region, List<Supplier<Payload>> parts) {
                parts.forEach(part -> send(peer, part.get()));
            }

            @Override
            public String self() {
                return self;
            }

            @Override
            public Set<String> others() {
                Set<String> others = new HashSet<>(nodes.keySet());
                others.remove(self);
                if (cut.containsKey(self)) {
                    return Set.of();
                }
                others.removeAll(cut.keySet());
                return others;
            }

            @Override
            public void send(String peer, Payload message) {
                carry(self, peer, message);
            }

            @Override
            public void broadcast(Payload message) {
                nodes.keySet().stream()
                        .filter(node -> !node.equals(self))
                        .forEach(node -> carry(self, node, message));
            }

            @Override
            public void deliverTo(BiConsumer<String, Payload> receiver) {
                nodes.put(self, receiver);
            }
        };
    }

    private void carry(String from, String to, Payload message) {
        if (random.nextDouble() < loss || cut.containsKey(from) || cut.containsKey(to)) {
            lost++;
            return;
        }
        boolean twice = random.nextDouble() < doubling;
        if (twice) {
            doubled++;
        }
        for (int copy = twice ? 2 : 1; copy > 0; copy--) {
            long now = time.millis();
            long arrival = now + LINK.toMillis();
            if (random.nextDouble() < delay) {
                delayed++;
                arrival += random.nextInt(1, 400);
            } else {
                // One after the other, as over a link.
                arrival = Math.max(arrival, busyUntil.getOrDefault(from + '>' + to, 0L));
                busyUntil.put(from + '>' + to, arrival);
            }
            time.schedule(Duration.ofMillis(arrival - now), () -> deliver(from, to, message));
        }
    }

    private void deliver(String from, String to, Payload message) {
        if (!cut.containsKey(from) && !cut.containsKey(to)) {
            delivered++;
            nodes.get(to).accept(from, message);
        }
    }
}
