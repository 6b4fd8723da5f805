package io.mpreg.engine.queue.replica;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.consensus.GroupDirectory;
import io.mpreg.engine.consensus.spi.ReplicaCodec;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.time.Timers;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The group of each replicated queue in the cluster. A queue exists while a replica announces it;
 * the announcements of a node that has left count until the group has a leader again.
 *
 * <p><b>Threads.</b> Thread-safe. Listeners run without its lock.
 */
final class ReplicatedNames {
    private static final Logger LOG = System.getLogger(ReplicatedNames.class.getName());
    private static final String KIND = "replicated-queue";

    /** The time in which a leader's announcements arrive. */
    private static final Duration SETTLING = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final GroupDirectory directory;
    private final Timers timers;

    /** The claims by queue name, sorted by group. No list is empty. */
    private final Map<String, List<Claim>> claims = new ConcurrentHashMap<>();

    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();

    /** The definitions in this node's replicas, by the keys of their announcements. */
    private final Map<String, StoredQueue> definitions = new ConcurrentHashMap<>();

    private record Claim(String group, Member member, String maker) {}

    ReplicatedNames(Cluster cluster, GroupDirectory directory, Timers timers) {
        this.cluster = cluster;
        this.directory = directory;
        this.timers = timers;
    }

    void start() {
        cluster.catalog()
                .watch(
                        KIND,
                        (member, key, value) -> {
                            String[] parts = key.split(" ", 2);
                            if (value != null) {
                                claim(
                                        parts[1],
                                        new Claim(
                                                parts[0], member, ReplicaCodec.read(value).text()));
                            } else if (cluster.members().contains(member)) {
                                unclaim(parts[0], parts[1], member);
                            }
                        });
        directory.onLeaderChange(
                group -> {
                    namesOf(group).forEach(this::report);
                    timers.schedule(SETTLING, this::forgetDeparted);
                });
        cluster.onLost(member -> timers.schedule(SETTLING, this::forgetDeparted));
    }

    private void forgetDeparted() {

        for (String name : claims.keySet()) {
            change(
                    name,
                    all ->
                            all.removeIf(
                                    claim ->
                                            !cluster.members().contains(claim.member)
                                                    && directory.leader(claim.group).isPresent()));
        }
    }

    void announce(String group, StoredQueue queue) {
        // The number tells a queue from a deleted one of the same name.
        cluster.catalog()
                .put(
                        KIND,
                        group + " " + queue.name(),
                        ReplicaCodec.write(out -> out.text(queue.owner()).number(queue.number())));
        boolean changed = !queue.equals(definitions.put(group + " " + queue.name(), queue));
        claim(queue.name(), new Claim(group, cluster.self(), queue.owner()));
        if (changed) {
            report(queue.name());
        }
    }

    Optional<StoredQueue> definition(String name) {
        return Optional.ofNullable(definitions.get(group(name) + " " + name));
    }

    void withdraw(String group, String name) {
        cluster.catalog().remove(KIND, group + " " + name);
        definitions.remove(group + " " + name);
        unclaim(group, name, cluster.self());
    }

    /** Sets all queues that this node announces for a group. */
    void replace(String group, List<StoredQueue> queues) {
        Set<String> old =
                cluster.catalog().entries(cluster.self(), KIND).keySet().stream()
                        .filter(key -> key.startsWith(group + " "))
                        .map(key -> key.substring(group.length() + 1))
                        .collect(Collectors.toCollection(TreeSet::new));
        for (StoredQueue queue : queues) {
            old.remove(queue.name());
            announce(group, queue);
        }
        old.forEach(name -> withdraw(group, name));
    }

    private void claim(String name, Claim claim) {
        change(
                name,
                all -> {
                    if (!all.isEmpty()
                            && all.stream().noneMatch(other -> other.group.equals(claim.group))) {
                        LOG.log(
                                Logger.Level.WARNING,
                                "queue ''{0}'' is in the replica groups {1} and {2}; the one with the higher id is served after the other has been emptied and deleted",
                                name,
                                all.get(0).group,
                                claim.group);
                    }
                    all.removeIf(
                            other ->
                                    other.group.equals(claim.group)
                                            && other.member.node().equals(claim.member.node()));
                    all.add(claim);
                    all.sort(Comparator.comparing(Claim::group));
                });
    }

    /* The leader speaks for all replicas, so that a deletion takes effect at once. */
    private void unclaim(String group, String name, Member member) {
        boolean leader = directory.leader(group).filter(member::equals).isPresent();
        change(
                name,
                all ->
                        all.removeIf(
                                claim ->
                                        claim.group.equals(group)
                                                && (leader || claim.member.equals(member))));
    }

    private void change(String name, Consumer<List<Claim>> change) {
        boolean moved;
        synchronized (this) {
            String before = group(name);
            List<Claim> all = new ArrayList<>(claims.getOrDefault(name, List.of()));
            change.accept(all);
            if (all.isEmpty()) {
                claims.remove(name);
            } else {
                claims.put(name, all);
            }
            moved = !Objects.equals(before, group(name));
        }
        if (moved) {
            report(name);
        }
    }

    void report(String name) {
        listeners.forEach(listener -> listener.accept(name));
    }

    void watch(Consumer<String> listener) {
        listeners.add(listener);
    }

    @Nullable String group(String name) {
        List<Claim> all = claims.get(name);
        return all == null ? null : all.get(0).group;
    }

    Set<String> all() {
        return Collections.unmodifiableSet(claims.keySet());
    }

    List<String> namesOf(String group) {
        return claims.keySet().stream().filter(name -> group.equals(group(name))).sorted().toList();
    }

    List<String> makers() {
        return claims.values().stream().map(all -> all.get(0).maker).toList();
    }
}
