package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.cluster.protocol.OwnerFrames;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueReplication;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.bin.BinaryReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The location of each queue in the cluster, from the claims in the catalog. The queues of a node
 * that has left are remembered, so that nobody creates them anew and their bindings still count.
 *
 * <p><b>Threads.</b> Thread-safe. Lookups take no lock, and listeners run without it.
 */
public final class QueueDirectory {
    private static final String KIND = "queue-owner";
    private final OwnerContext context;
    private final Cluster cluster;
    private final QueueHost host;
    private final QueueHosts hosts;
    private final Map<String, DirectoryEntry> entries = new HashMap<>();
    private final Map<String, QueueLocation> locations = new ConcurrentHashMap<>();

    /** The queues that are being handed to this node; they are neither announced nor served. */
    private final Set<String> arriving = ConcurrentHashMap.newKeySet();

    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();

    public QueueDirectory(OwnerContext context) {
        this.context = context;
        this.cluster = context.cluster();
        this.host = context.host();
        this.hosts = new QueueHosts(context);
    }

    /** Announces this node's queues and follows those of the others. */
    public void start() {
        context.shared().watchDefinitions(this::refresh);
        host.allOwn().forEach(queue -> refresh(queue.name()));
        host.forwardingAddresses()
                .forEach(queue -> remember(new QueueClaim(queue.movedTo(), queue, false, false)));
        cluster.catalog().watch(KIND, this::claimed);
        cluster.onFrame(
                OwnerFrames.AWAY,
                (from, bytes, at, length) -> {
                    BinaryReader in = OwnerFrames.read(Arrays.copyOfRange(bytes, at, at + length));
                    for (long i = in.number(); i > 0; i--) {
                        remember(QueueClaim.of(OwnerFrames.bytes(in)));
                    }
                });
        hosts.start(this::arrived);
        host.replication().watch(this::refresh);
        host.replication().names().forEach(this::refresh);
    }

    public QueueHosts hosts() {
        return hosts;
    }

    /** Adds a listener for the names whose claims change. It must not block. */
    public void watch(Consumer<String> listener) {
        listeners.add(listener);
    }

    /**
     * Returns whether a name means one queue in the whole cluster. The node's own queues do only if
     * they are replicated.
     */
    public boolean isShared(String name) {
        return !name.startsWith(TopicName.CONTROL_PREFIX) || host.replication().exists(name);
    }

    public Set<String> names() {
        return Collections.unmodifiableSet(locations.keySet());
    }

    public QueueLocation locate(String name) {
        QueueLocation known = locations.get(name);
        if (known != null && known.state() != QueueLocation.State.AWAY) {
            return known;
        }
        return hosts.isSettled()
                ? locations.getOrDefault(name, QueueLocation.ABSENT)
                : QueueLocation.UNKNOWN;
    }

    /** Returns the definition that the present or last owner has announced. */
    public synchronized Optional<StoredQueue> definition(String name) {
        return Optional.ofNullable(entries.get(name))
                .map(entry -> entry.last)
                .map(QueueClaim::definition);
    }

    /** Returns the open queue that this node owns or leads. */
    public @Nullable LiveQueue served(String name) {
        LiveQueue queue = held(name);
        return queue == null || queue.isClosed() ? null : queue;
    }

    /** Returns a served queue, which does not move until the caller unpins it. */
    public @Nullable LiveQueue pin(String name) {
        LiveQueue queue = served(name);
        return queue != null && queue.pin() ? queue : null;
    }

    /** Pins a queue if it is in this node's own store and this node's senders use it. */
    public @Nullable LiveQueue pinOwn(String name) {
        QueueLocation location = locations.get(name);
        LiveQueue queue =
                location != null && !location.replicated() && context.isSelf(location.owner())
                        ? host.own(name)
                        : null;
        return queue != null && queue.pin() ? queue : null;
    }

    private @Nullable LiveQueue held(String name) {
        if (host.replication().exists(name)) {
            return host.replication().find(name);
        }
        LiveQueue own = host.own(name);
        return arriving.contains(name) || !isShared(name) ? null : own;
    }

    /** Returns the member into whose queue this node must merge its own; null if there is none. */
    public synchronized @Nullable Member mergeTarget(String name) {
        DirectoryEntry entry = entries.get(name);
        if (entry == null
                || host.own(name) == null
                || arriving.contains(name)
                || name.startsWith(TopicName.CONTROL_PREFIX)) {
            return null;
        }
        if (host.replication().exists(name)) {
            return host.replication().leader(name).orElse(null);
        }
        Member survivor = entry.survivor();
        return context.isSelf(survivor) ? null : survivor;
    }

    /** Sets whether a queue is being handed to this node. */
    public void arriving(String name, boolean value) {
        if (value) {
            arriving.add(name);
        } else if (arriving.remove(name)) {
            refresh(name);
        }
    }

    /** Returns the queues whose owners have been away for at least a time. */
    public synchronized List<StoredQueue> awayFor(Duration time) {
        long before = context.now() - time.toMillis();
        return entries.values().stream()
                .filter(entry -> entry.awaySince <= before)
                .flatMap(entry -> Stream.ofNullable(entry.last))
                .map(QueueClaim::definition)
                .toList();
    }

    /** Brings this node's claim on a name up to date. */
    public void refresh(String name) {
        change(
                name,
                entry -> {
                    LiveQueue queue = held(name);
                    boolean replicated = queue != null && queue.settings().replicas() > 1;
                    if (queue == null || (replicated && queue.isClosed())) {
                        entry.claims.remove(cluster.self());
                        cluster.catalog().remove(KIND, name);
                    } else {
                        QueueClaim claim =
                                new QueueClaim(
                                        cluster.self().node(),
                                        queue.definition(),
                                        replicated,
                                        queue.isLeaving());
                        entry.claims.put(cluster.self(), claim);
                        cluster.catalog().put(KIND, name, claim.toBytes());
                    }
                });
    }

    private void claimed(Member member, String name, byte @Nullable [] value) {
        change(
                name,
                entry -> {
                    if (value != null) {
                        entry.claims.put(member, QueueClaim.of(value));
                    } else if (entry.claims.remove(member) != null
                            && !cluster.members().contains(member)) {
                        entry.awaySince = context.now();
                    }
                });
    }

    private void remember(QueueClaim claim) {
        change(
                claim.definition().name(),
                entry -> {
                    // A node that is back may have passed the queue on.
                    boolean outdated =
                            entry.last == null
                                    || (entry.awaySince != Deadlines.NEVER
                                            && cluster.member(entry.last.node()).isPresent());
                    if (outdated && cluster.member(claim.node()).isEmpty()) {
                        entry.last = claim;
                        entry.awaySince = context.now();
                    }
                });
    }

    /* A member speaks for itself, and learns of the queues that left before it came. */
    private void arrived(Member member) {
        List<QueueClaim> others = new ArrayList<>();
        for (StoredQueue queue : awayFor(Duration.ZERO)) {
            change(
                    queue.name(),
                    entry -> {
                        QueueClaim last = entry.last;
                        if (last != null && !last.node().equals(member.node())) {
                            others.add(last);
                        } else if (cluster.members().contains(member)) {
                            entry.awaySince = Deadlines.NEVER;
                        }
                    });
        }
        if (!others.isEmpty()) {
            cluster.send(
                    member,
                    Lane.CONTROL,
                    OwnerFrames.AWAY,
                    OwnerFrames.write(
                            out -> {
                                out.number(others.size());
                                others.forEach(claim -> OwnerFrames.putBytes(out, claim.toBytes()));
                            }));
        }
    }

    private void change(String name, Consumer<DirectoryEntry> edit) {
        synchronized (this) {
            DirectoryEntry entry = entries.computeIfAbsent(name, key -> new DirectoryEntry());
            edit.accept(entry);
            QueueReplication replication = host.replication();
            QueueLocation location =
                    replication.exists(name)
                            ? entry.locateReplicated(
                                    replication.leader(name).orElse(null),
                                    replication
                                            .definition(name)
                                            .map(
                                                    queue ->
                                                            new QueueClaim(
                                                                    cluster.self().node(),
                                                                    queue,
                                                                    true,
                                                                    false)))
                            : entry.locate(
                                    locations.getOrDefault(name, QueueLocation.ABSENT).owner());
            if (location.state() != QueueLocation.State.ABSENT) {
                locations.put(name, location);
            } else {
                locations.remove(name);
                if (entry.claims.isEmpty()) {
                    entries.remove(name);
                }
            }
            // An open queue of this node registers its bindings itself.
            entry.route(
                    context.shared().router,
                    context.isSelf(location.owner()) && served(name) != null ? null : entry.last);
        }
        listeners.forEach(listener -> listener.accept(name));
    }
}
