package io.mpreg.engine.policy;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.route.PolicyBook;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.UlidSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The routing policies as operators change them: the configured ones of this node, and those in the
 * registry, which take the place of configured ones of the same name.
 *
 * <p><b>Threads.</b> Thread-safe. A change blocks until it binds all nodes. The lock comes after
 * the registry's.
 */
public final class Policies {

    private final PolicyBook book;
    private final Registry registry;
    private final Clock clock;
    private final Optional<Cluster> cluster;

    /** The name of this node's incarnation from its start to its stop. */
    private final String incarnation;

    // Guarded by this.
    private final Map<String, PolicyBook.Entry> configured = new LinkedHashMap<>();
    private final Map<String, StoredPolicy> stored = new TreeMap<>();
    private final Map<String, Long> removals = new HashMap<>();
    private long lastTime;

    /** Activates the stored policies, before the cluster starts. */
    public Policies(
            PolicyBook book,
            Registry registry,
            Optional<Cluster> cluster,
            Clock clock,
            UlidSource ulids) {
        this.book = book;
        this.registry = registry;
        this.cluster = cluster;
        this.clock = clock;
        incarnation =
                cluster.map(members -> incarnation(members.self()))
                        .orElseGet(() -> ulids.next().toString());
        book.entries().forEach(entry -> configured.put(entry.policy().id(), entry));
        registry.watch(StoredPolicy.KIND, this::policyChanged);
        registry.watch(PolicyRemoval.KIND, this::removalChanged);
    }

    /** Activates a policy on all nodes, and returns whether its name is new. */
    public boolean put(PolicyBook.Entry entry) {
        String name = entry.policy().id();
        long now = nextTime();
        Registry.Edit edit =
                present -> {
                    book.checkRoomFor(name);
                    long since = present.map(one -> StoredPolicy.of(one).since()).orElse(now);
                    return Optional.of(new StoredPolicy(entry, since, now).toBytes());
                };
        return change(StoredPolicy.KIND, name, edit).before().isEmpty() && !isConfigured(name);
    }

    /**
     * Removes a policy from all nodes, and returns whether there was one. A configured policy
     * returns when its node restarts.
     */
    public boolean remove(String name) {
        if (!isConfigured(name) && !isStored(name)) {
            return false;
        }
        List<String> incarnations =
                Stream.concat(
                                Stream.of(incarnation),
                                cluster.stream()
                                        .flatMap(all -> all.members().stream())
                                        .map(Policies::incarnation))
                        .distinct()
                        .toList();
        byte[] removal = new PolicyRemoval(nextTime(), incarnations).toBytes();
        // In this order, a configured policy does not apply between the two changes.
        change(PolicyRemoval.KIND, name, present -> Optional.of(removal));
        change(StoredPolicy.KIND, name, present -> Optional.empty());
        surplusRemovals()
                .forEach(old -> change(PolicyRemoval.KIND, old, present -> Optional.empty()));
        return true;
    }

    /** Returns this node's policies in the order in which they are matched. */
    public List<PolicyBook.Entry> entries() {
        return book.entries();
    }

    /* The node's copy may be out of date, so the answer takes a change that changes nothing. */
    private boolean isStored(String name) {
        return change(StoredPolicy.KIND, name, present -> present.map(Definition::value))
                .before()
                .isPresent();
    }

    private Registry.Update change(DefinitionKind kind, String name, Registry.Edit edit) {
        return registry.await(registry.update(kind, name, edit));
    }

    private static String incarnation(Member member) {
        return member.node() + " " + member.incarnation();
    }

    private synchronized boolean isConfigured(String name) {
        return configured.containsKey(name);
    }

    /** Returns a time after that of all known changes, whatever the clocks of their nodes show. */
    private synchronized long nextTime() {
        lastTime = Math.max(lastTime + 1, clock.millis());
        return lastTime;
    }

    private synchronized List<String> surplusRemovals() {
        return removals.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .skip(PolicyBook.MAX_POLICIES)
                .map(Map.Entry::getKey)
                .toList();
    }

    private synchronized void policyChanged(String name) {
        stored.remove(name);
        registry.find(StoredPolicy.KIND, name)
                .map(StoredPolicy::of)
                .ifPresent(
                        policy -> {
                            stored.put(name, policy);
                            lastTime = Math.max(lastTime, policy.changed());
                        });
        activate();
    }

    private synchronized void removalChanged(String name) {
        removals.remove(name);
        PolicyRemoval removal =
                registry.find(PolicyRemoval.KIND, name).map(PolicyRemoval::of).orElse(null);
        if (removal != null) {
            removals.put(name, removal.time());
            if (removal.incarnations().contains(incarnation) && configured.remove(name) != null) {
                activate();
            }
        }
    }

    private void activate() {
        book.replace(
                Stream.concat(
                                configured.values().stream(),
                                stored.values().stream()
                                        .sorted(Comparator.comparingLong(StoredPolicy::since))
                                        .map(StoredPolicy::entry))
                        .toList());
    }
}
