package io.mpreg.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.spi.ClusterSettings;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.memory.MemoryBudget;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Members without systems on a {@link SimulatedNetwork}, each with a record of what it has seen.
 */
final class SimulatedMembers {
    static final String KIND = "thing";

    final SimulatedNetwork network;
    final Map<String, Incarnation> running = new TreeMap<>();

    /** One incarnation. */
    static final class Incarnation {
        final MemoryBudget memory = new MemoryBudget(64 << 20, Runnable::run);
        final Cluster cluster;
        final Map<String, String> own = new HashMap<>();

        /** The others' entries, built from the calls of a watcher alone. */
        final Map<Member, Map<String, String>> watched = new HashMap<>();

        final List<Member> losses = new ArrayList<>();

        Incarnation(SimulatedGroup group) {
            cluster =
                    new Cluster(ClusterSettings.defaults(), "1.0", group, group.platform(), memory);
            cluster.catalog().watch(KIND, this::changed);
            cluster.onLost(losses::add);
        }

        private void changed(Member owner, String key, byte[] value) {
            Map<String, String> entries = watched.computeIfAbsent(owner, unused -> new HashMap<>());
            if (value == null) {
                entries.remove(key);
            } else {
                entries.put(key, new String(value, StandardCharsets.UTF_8));
            }
            watched.remove(owner, Map.of());
        }

        Member self() {
            return cluster.self();
        }

        void put(String key, String value) {
            own.put(key, value);
            cluster.catalog().put(KIND, key, value.getBytes(StandardCharsets.UTF_8));
        }

        void remove(String key) {
            own.remove(key);
            cluster.catalog().remove(KIND, key);
        }

        long metric(String name) {
            Map<String, Number> all = new HashMap<>();
            cluster.metrics((key, value) -> all.put(key, value.get()));
            return all.get("cluster." + name).longValue();
        }
    }

    /** Starts members {@code n0}, {@code n1} and so on, spread over one gossip interval. */
    SimulatedMembers(long seed, int count) {
        network = new SimulatedNetwork(seed);
        for (int i = 0; i < count; i++) {
            start(network.group("n" + i));
            advance(1_000 / count);
        }
        advance(100);
    }

    Incarnation start(SimulatedGroup group) {
        Incarnation process = new Incarnation(group);
        running.put(group.self().node(), process);
        process.cluster.start();
        return process;
    }

    Incarnation get(int index) {
        return running.get("n" + index);
    }

    void advance(long millis) {
        network.advance(Duration.ofMillis(millis));
    }

    /** Returns whether each running member sees exactly the running members and their entries. */
    boolean agree() {
        Set<Member> all =
                running.values().stream().map(Incarnation::self).collect(Collectors.toSet());
        for (Incarnation process : running.values()) {
            if (!all.equals(new HashSet<>(process.cluster.members()))
                    || !all.containsAll(process.watched.keySet())) {
                return false;
            }
            for (Incarnation owner : running.values()) {
                if (!owner.equals(process)
                        && !owner.own.equals(
                                process.watched.getOrDefault(owner.self(), Map.of()))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Advances the time until all agree, and returns the virtual milliseconds that it took. */
    int converge() {
        int millis = 0;
        for (; !agree(); millis += 50) {
            assertThat(millis).as("virtual milliseconds without agreement").isLessThan(10_000);
            advance(50);
        }
        return millis;
    }
}
