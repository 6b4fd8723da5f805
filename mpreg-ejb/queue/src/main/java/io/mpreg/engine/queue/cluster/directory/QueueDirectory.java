package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueDefinitions;
import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.queue.host.HostedQueue;
import io.mpreg.engine.queue.host.ServedQueues;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.registry.spi.SharedRegistry;
import io.mpreg.engine.route.Reach;
import io.mpreg.engine.topic.QueueKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The location of each queue in the cluster: its home in the registry, and the member that is or
 * leads that home. It also keeps the queues' bindings in this node's router.
 *
 * <p><b>Threads.</b> Thread-safe. Lookups take no lock, and listeners run without it.
 */
public final class QueueDirectory {
    private final OwnerContext context;
    private final Cluster cluster;
    private final ServedQueues host;
    private final QueueDefinitions definitions;
    private final SharedRegistry registry;
    private final QueueHosts hosts;
    private final TemporaryDirectory temporaries;
    private final OldFolder oldFolder;
    private final Map<String, QueuePlace> places = new ConcurrentHashMap<>();
    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();

    public QueueDirectory(OwnerContext context) {
        this.context = context;
        this.cluster = context.cluster();
        this.host = context.host();
        this.definitions = context.definitions();
        this.registry = definitions.registry();
        this.oldFolder = new OldFolder(context, this::refresh);
        this.hosts = new QueueHosts(cluster);
        this.temporaries = new TemporaryDirectory(context);
    }

    /** Follows the registry, the view and this node's queues. */
    public void start() {
        oldFolder.start();
        context.shared().watchDefinitions(this::refresh);
        definitions.watch(
                (name, replicated) -> {
                    if (!replicated) {
                        refresh(name);
                    }
                });
        host.replication().watch(this::refresh);
        temporaries.start(this::refresh);
        hosts.start(this::refreshAt);
        definitions.names().forEach(this::refresh);
    }

    private void refreshAt(Member member) {
        definitions.at(QueueHome.node(member.node())).forEach(this::refresh);
    }

    public OldFolder oldFolder() {
        return oldFolder;
    }

    public QueueHosts hosts() {
        return hosts;
    }

    /**
     * Adds a listener for the names whose definition, owner or running queue changes. It must not
     * block.
     */
    public void watch(Consumer<String> listener) {
        listeners.add(listener);
    }

    /**
     * Returns whether a name means one queue in the whole cluster. The node's own queues do only if
     * they are replicated, and a temporary queue does at all nodes but its own.
     */
    public boolean isShared(String name) {
        return QueueKind.of(name).isShared()
                || definitions.find(name) != null
                || (TemporaryQueue.isTemporary(name) && temporaries.own(name) == null);
    }

    /** Returns a queue of the registry, or the temporary one of another member. */
    public @Nullable KnownQueue find(String name) {
        KnownQueue defined = definitions.find(name);
        TemporaryDirectory.Announced temporary =
                defined == null ? temporaries.elsewhere(name) : null;
        return temporary == null ? defined : temporary.queue();
    }

    /** Returns whether {@link #find} knows a name. */
    public boolean has(String name) {
        return find(name) != null;
    }

    public Set<String> names() {
        return definitions.names();
    }

    public QueueLocation locate(String name) {
        QueuePlace place = places.get(name);
        if (place == null && TemporaryQueue.isTemporary(name)) {
            return locateUnannounced(name);
        }
        if (place == null && definitions.find(name) != null) {
            // The definition has just arrived, and its place is not computed yet. Report the
            // location as unknown, so that nobody takes the queue for absent.
            return QueueLocation.unknown("", "it is taking in the queue's definition; try again");
        }
        QueueLocation known = place == null ? QueueLocation.ABSENT : place.location();
        boolean trusted =
                switch (known.state()) {
                    case SERVED ->
                            known.replicated()
                                    || !context.isSelf(known.owner())
                                    || !registry.isStarting();
                    case ELECTING -> true;
                    case ABSENT -> cluster.standing().isCurrent();
                    default -> cluster.standing().isCurrent() || registry.actsAlone();
                };
        return trusted ? known : QueueLocation.unknown(known.node(), registry.obstacle());
    }

    /*
     * Locates a temporary queue that no other member has announced. The announcement may just not
     * have arrived. So the queue counts as ended only if this node has the announcements (catalogs)
     * of all members, and is either up to date with the registry or working without a majority.
     * Otherwise its location is unknown.
     */
    private QueueLocation locateUnannounced(String name) {
        if (temporaries.own(name) != null) {
            return servedBy(cluster.self());
        }
        if (!cluster.standing().isCurrent() && !registry.actsAlone()) {
            return QueueLocation.unknown("", registry.obstacle());
        }
        return hosts.knowsAllMembers()
                ? QueueLocation.ABSENT
                : QueueLocation.unknown("", "it waits for the catalog of a new member");
    }

    private static QueueLocation servedBy(Member owner) {
        return new QueueLocation(QueueLocation.State.SERVED, owner, owner.node(), false, "");
    }

    /** Returns whether a name is free, or this node may define it provisionally. */
    public boolean mayCreate(String name) {
        return !places.containsKey(name)
                && !TemporaryQueue.isTemporary(name)
                && (cluster.standing().isCurrent() || registry.actsAlone());
    }

    /** Returns the open queue that this node owns or leads. */
    public @Nullable LiveQueue served(String name) {
        QueuePlace place = places.get(name);
        LiveQueue queue = place == null ? null : place.queue();
        return queue == null || queue.isClosed() ? null : queue;
    }

    /**
     * Returns a served queue that has taken its present definition. It does not move until the
     * caller unpins it.
     */
    public @Nullable LiveQueue pin(String name) {
        QueuePlace place = places.get(name);
        if (place != null) {
            return pin(place);
        }
        LiveQueue temporary = temporaries.own(name);
        return temporary != null && temporary.pin() ? temporary : null;
    }

    /** Pins a queue if it is in this node's own store. */
    public @Nullable LiveQueue pinOwn(String name) {
        QueuePlace place = places.get(name);
        return place == null || place.location().replicated() ? null : pin(place);
    }

    /*
     * Pins a queue that is ready to serve. A starting node does not serve an unreplicated queue
     * yet, because the cluster may have deleted or replaced it while the node was down.
     */
    private @Nullable LiveQueue pin(QueuePlace place) {
        LiveQueue queue = place.queue();
        return queue != null
                        && place.ready()
                        && !queue.isClosed()
                        && (place.location().replicated() || !registry.isStarting())
                        && queue.pin()
                ? queue
                : null;
    }

    /**
     * Returns the queues of a shared name in this node's stores, whatever the registry says of
     * them.
     */
    public List<HostedQueue> hosted(String name) {
        List<HostedQueue> all = new ArrayList<>(1);
        LiveQueue own = !QueueKind.of(name).isShared() ? null : host.own().find(name);
        if (own != null && !oldFolder.isHeldBack(name)) {
            all.add(new HostedQueue(context.here(), own));
        }
        host.replication()
                .hosted(name)
                .forEach((group, queue) -> all.add(new HostedQueue(QueueHome.group(group), queue)));
        return all;
    }

    /** Returns the queues that no member owns or leads. */
    public List<String> ownerless() {
        return definitions.homes().stream()
                .filter(this::mayLackOwner)
                .map(definitions::at)
                .flatMap(List::stream)
                .filter(this::lacksOwner)
                .sorted()
                .toList();
    }

    private boolean mayLackOwner(QueueHome home) {
        return definitions.at(home).stream().limit(1).anyMatch(this::lacksOwner)
                || cluster.member(home.id()).filter(oldFolder::holdsBackAny).isPresent();
    }

    private boolean lacksOwner(String name) {
        QueuePlace place = places.get(name);
        return place != null && place.location().owner() == null;
    }

    /** Returns the last definition that a running queue has taken. */
    Optional<KnownQueue> conformed(LiveQueue queue) {
        return Optional.ofNullable(places.get(queue.name()))
                .filter(place -> place.queue() == queue)
                .map(QueuePlace::conformed);
    }

    /** Notes that a running queue has taken a definition. */
    void conformed(LiveQueue queue, KnownQueue definition) {
        synchronized (this) {
            places.computeIfPresent(
                    queue.name(),
                    (name, place) ->
                            place.queue() != queue
                                    ? place
                                    : new QueuePlace(
                                            place.known(),
                                            place.location(),
                                            queue,
                                            definition,
                                            definition.equals(place.known()),
                                            place.bindings()));
        }
        listeners.forEach(listener -> listener.accept(queue.name()));
    }

    private void refresh(String name) {
        synchronized (this) {
            KnownQueue known = definitions.find(name);
            QueuePlace before = places.get(name);
            QueuePlace next = known == null ? temporaryPlace(name) : place(known, before);
            // Add the place before routing its bindings, so that a routed message always finds its
            // queue.
            if (next != null) {
                places.put(name, next);
            }
            QueuePlace.reroute(
                    context.shared().router,
                    before == null ? Set.of() : before.bindings(),
                    next == null ? Set.of() : next.bindings());
            if (next == null) {
                places.remove(name);
            }
        }
        listeners.forEach(listener -> listener.accept(name));
    }

    private @Nullable QueuePlace temporaryPlace(String name) {
        TemporaryDirectory.Announced at = temporaries.elsewhere(name);
        return at == null
                ? null
                : new QueuePlace(
                        at.queue(),
                        servedBy(at.owner()),
                        null,
                        null,
                        false,
                        QueuePlace.interests(at.queue().definition(), via(at.owner().node())));
    }

    private static Reach via(String node) {
        return new Reach(node, "", List.of(node), List.of(), 0, 1, 1);
    }

    private QueuePlace place(KnownQueue known, @Nullable QueuePlace before) {
        QueueHome home = known.home();
        Member owner =
                (home.replicated()
                                ? host.replication().leader(known.name())
                                : hosts.member(home.id()))
                        .orElse(null);
        if (owner != null && !home.replicated() && oldFolder.isHeldBackBy(owner, known)) {
            return new QueuePlace(
                    known,
                    new QueueLocation(
                            QueueLocation.State.AWAY,
                            null,
                            home.id(),
                            false,
                            OldFolder.reason(home.id())),
                    null,
                    null,
                    false,
                    QueuePlace.interests(known.definition(), via(home.id())));
        }
        QueueLocation.State state =
                owner != null ? QueueLocation.State.SERVED : withoutOwner(known);
        String node = owner != null ? owner.node() : home.replicated() ? "" : home.id();
        LiveQueue queue =
                hosted(known.name()).stream()
                        .filter(one -> one.home().equals(home) && known.ids().contains(one.id()))
                        .map(HostedQueue::queue)
                        .filter(one -> !one.definition().isInTransit())
                        .findFirst()
                        .orElse(null);
        KnownQueue conformed =
                before != null && before.queue() == queue ? before.conformed() : null;
        if (queue != null && known.definition().isMetBy(queue.definition())) {
            conformed = known;
        }
        Reach reach =
                context.isSelf(owner)
                        ? Reach.LOCAL
                        : via(node.isEmpty() ? cluster.self().node() : node);
        return new QueuePlace(
                known,
                new QueueLocation(state, owner, node, home.replicated(), ""),
                queue,
                conformed,
                known.equals(conformed),
                QueuePlace.interests(known.definition(), reach));
    }

    private static QueueLocation.State withoutOwner(KnownQueue known) {
        if (known.home().replicated()) {
            return QueueLocation.State.ELECTING;
        }
        return known.definition().subscription().isPresent()
                ? QueueLocation.State.REHOMING
                : QueueLocation.State.AWAY;
    }
}
