package io.mpreg.engine.federation.graph;

import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One cluster's view of the federation, as a state machine: link events and announcements go in;
 * announcements and routes come out.
 *
 * <p>Clusters exchange path vectors. Each announcement also lists the measured links of its
 * destination, so every cluster can assemble the whole graph. A description is believed only from
 * the neighbour on the shortest way to its cluster, and a distant link only if both ends list it.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Only the clock is called under the
 * lock.
 */
public final class ClusterGraph {

    /** The shortest interval between announcements that only report new measurements. */
    private static final long MEASUREMENT_INTERVAL = Duration.ofSeconds(1).toNanos();

    /** The limit of known clusters; further ones are not routed to. */
    private static final int MAX_CLUSTERS = 1_000;

    private final String self;
    private final GraphSettings settings;
    private final Clock clock;
    private final Map<String, Neighbour> neighbours = new TreeMap<>();

    /** The last description of each cluster. It bridges the gap until a detour is announced. */
    private final Map<String, Announcement> known = new TreeMap<>();

    private Map<String, Announcement> selected = Map.of();
    private Set<String> silent = Set.of();
    private List<RuleOutline> rules = List.of();
    private Announcement own;
    private long announcedAt;
    private boolean unsent;
    private long refused;
    private final AtomicLong version = new AtomicLong();
    private volatile @Nullable PathFinder finder;

    public ClusterGraph(String self, GraphSettings settings, Clock clock) {
        this.self = self;
        this.settings = settings;
        this.clock = clock;
        announcedAt = clock.nanos();
        own =
                new Announcement(
                        self,
                        List.of(),
                        Math.max(0, clock.millis()) << 10,
                        announcedAt + settings.ttl().toNanos(),
                        new TreeMap<>(),
                        rules);
        known.put(self, own);
    }

    /** Notes a new connection to a neighbour, which then gets all announcements. */
    public synchronized void linkUp(String peer) {
        neighbours
                .computeIfAbsent(peer, name -> new Neighbour(name, settings))
                .connected(clock.nanos());
        describeSelf();
        select();
    }

    public synchronized void linkDown(String peer) {
        link(peer).ifPresent(link -> link.down(clock.nanos()));
        describeSelf();
        select();
    }

    /** Notes the answer to a heartbeat. */
    public synchronized void roundTrip(String peer, long nanos) {
        link(peer).ifPresent(link -> link.roundTrip(nanos));
    }

    public synchronized void heartbeatLost(String peer) {
        link(peer).ifPresent(MeasuredLink::heartbeatLost);
    }

    /** Notes the used share of a link's capacity, from 0 to 1. */
    public synchronized void utilisation(String peer, double share) {
        link(peer).ifPresent(link -> link.utilisation(share));
    }

    /** Returns whether a link has failed so often that routes avoid it. */
    public synchronized boolean isDamped(String peer) {
        return link(peer).filter(link -> link.isDamped(clock.nanos())).isPresent();
    }

    private Optional<MeasuredLink> link(String peer) {
        return Optional.ofNullable(neighbours.get(peer)).map(Neighbour::link);
    }

    /** Sets this cluster's rules, which the planners of all clusters see. */
    public synchronized void rules(List<FederationRule> all) {
        rules = all.stream().filter(FederationRule::enabled).map(RuleOutline::of).toList();
        if (describeSelf()) {
            select();
        }
    }

    /**
     * Takes the announcements and withdrawals of a neighbour.
     *
     * @throws io.mpreg.api.MpregException with the code {@code PROTOCOL} if they are malformed or a
     *     path is forged; nothing has changed then
     */
    public synchronized void receive(String peer, byte[] bytes) {
        Neighbour from = neighbours.get(peer);
        if (from == null || !from.link().isUp()) {
            return;
        }
        PathUpdate update = PathUpdate.decode(peer, bytes, clock.nanos());
        update.withdrawn().forEach(from::withdraw);
        for (Announcement one : update.announced()) {
            if (one.path().contains(self)
                    || one.path().size() > settings.maxHops()
                    || !from.store(one)) {
                from.withdraw(one.destination());
                refused++;
            }
        }
        select();
    }

    /** Applies the passage of time, and returns the bytes to send to each neighbour, in order. */
    public synchronized Map<String, byte[]> poll() {
        long now = clock.nanos();
        boolean aged = age(now);
        if (describeSelf() || aged) {
            select();
        }
        if (!unsent) {
            return Map.of();
        }
        unsent = false;
        Map<String, byte[]> output = new TreeMap<>();
        neighbours.forEach(
                (name, neighbour) -> {
                    if (neighbour.link().isUp()) {
                        PathUpdate update = neighbour.update(selected.values(), settings.maxHops());
                        if (!update.isEmpty()) {
                            output.put(name, update.encode(self, now));
                        }
                    }
                });
        return output;
    }

    /* An expired cluster is forgotten if no path leads to it, and otherwise only avoided. */
    private boolean age(long now) {
        neighbours.values().removeIf(neighbour -> neighbour.link().isForgotten(now));
        Set<String> expired = new HashSet<>();
        known.forEach(
                (cluster, one) -> {
                    if (one.isExpired(now) && !cluster.equals(self)) {
                        expired.add(cluster);
                    }
                });
        for (String cluster : expired) {
            if (!selected.containsKey(cluster)) {
                known.remove(cluster);
                neighbours.values().forEach(neighbour -> neighbour.withdraw(cluster));
            }
        }
        boolean changed = !expired.equals(silent);
        silent = expired;
        return changed;
    }

    /* Renews this cluster's description if that is due, and returns whether it was. */
    private boolean describeSelf() {
        long now = clock.nanos();
        SortedMap<String, EdgeMetrics> links = new TreeMap<>();
        neighbours.forEach(
                (name, neighbour) -> {
                    if (neighbour.link().isAnnounced(now)) {
                        links.put(name, neighbour.link().metrics(now));
                    } else {
                        neighbour.withdrawAll();
                    }
                });
        long age = now - announcedAt;
        boolean due =
                age >= settings.refresh().toNanos()
                        || !rules.equals(own.rules())
                        || !links.keySet().equals(own.links().keySet())
                        || (age >= MEASUREMENT_INTERVAL
                                && links.entrySet().stream()
                                        .anyMatch(
                                                link ->
                                                        link.getValue()
                                                                .differsFrom(
                                                                        Objects.requireNonNull(
                                                                                own.links()
                                                                                        .get(
                                                                                                link
                                                                                                        .getKey())))));
        if (due) {
            announcedAt = now;
            own =
                    new Announcement(
                            self,
                            List.of(),
                            own.epoch() + 1,
                            now + settings.ttl().toNanos(),
                            links,
                            rules);
        }
        return due;
    }

    /*
     * Selects one announcement for each cluster, breadth first. A path over a withdrawn link is never reached, so a failure causes no search through ever longer stale paths.
     */
    private void select() {
        Map<String, Announcement> found = new LinkedHashMap<>(Map.of(self, own));
        ArrayDeque<Announcement> open = new ArrayDeque<>(List.of(own));
        while (!open.isEmpty()) {
            Announcement near = open.remove();
            for (String far : near.links().keySet()) {
                if (found.containsKey(far) || found.size() >= MAX_CLUSTERS) {
                    continue;
                }
                Neighbour via = neighbours.get(near.path().isEmpty() ? far : near.path().get(0));
                Announcement announcement = via == null ? null : via.announcementFor(far);
                if (announcement != null) {
                    found.put(far, announcement);
                    open.add(announcement);
                }
            }
        }
        selected = found;
        known.putAll(found);
        if (known.size() > MAX_CLUSTERS) {
            known.keySet().retainAll(found.keySet());
        }
        unsent = true;
        finder = null;
        version.incrementAndGet();
    }

    /** Returns a number that changes whenever routes or rules may have changed. */
    public long version() {
        return version.get();
    }

    /** Returns the number of announcements refused for a loop, their length or lack of room. */
    public synchronized long refusedAnnouncements() {
        return refused;
    }

    /**
     * Returns the paths for one message, each from a neighbour to the target: none if the target is
     * unreachable, and up to two for {@link HopStrategy#REDUNDANT_PATHS}. For {@link
     * HopStrategy#LOAD_BALANCED} the path varies from call to call.
     */
    public List<List<String>> paths(String target, HopStrategy strategy) {
        return finder().paths(target, strategy);
    }

    /** Returns the other clusters to which there is a path. */
    public Set<String> reachable() {
        return finder().reachable();
    }

    /** Returns both directions of each link. */
    public List<FederationPlan.Edge> edges() {
        return finder().edges();
    }

    /** Returns a planner for the present graph and rules. */
    public synchronized RulePlanner planner() {
        Map<String, List<RuleOutline>> all = new TreeMap<>();
        neighbours.keySet().forEach(cluster -> all.put(cluster, List.of()));
        known.forEach((cluster, one) -> all.put(cluster, one.rules()));
        return new RulePlanner(self, all, finder());
    }

    private PathFinder finder() {
        PathFinder cached = finder;
        return cached == null ? newFinder() : cached;
    }

    private synchronized PathFinder newFinder() {
        List<FederationPlan.Edge> edges = new ArrayList<>();
        known.forEach(
                (from, one) ->
                        one.links()
                                .forEach(
                                        (to, link) -> {
                                            if (isConfirmed(from, to)) {
                                                edges.add(
                                                        new FederationPlan.Edge(
                                                                from,
                                                                to,
                                                                link.latency(),
                                                                link.reliability(),
                                                                link.utilisation(),
                                                                link.weight(),
                                                                link.isAvoided()
                                                                        || silent.contains(from)));
                                            }
                                        }));
        PathFinder made = new PathFinder(self, edges, settings.maxHops());
        finder = made;
        return made;
    }

    private boolean isConfirmed(String from, String to) {
        if (from.equals(self) || to.equals(self)) {
            return link(from.equals(self) ? to : from).filter(MeasuredLink::isUp).isPresent();
        }
        Announcement other = known.get(to);
        return other != null && other.links().containsKey(from);
    }
}
