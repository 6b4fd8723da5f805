package io.mpreg.engine.route;

import io.mpreg.api.Guarantee;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.Priority;
import io.mpreg.api.route.Explanation;
import io.mpreg.engine.route.RouteSelection.Entry;
import io.mpreg.engine.route.RouteSelection.Query;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.engine.topic.TopicTable;
import io.mpreg.engine.topic.table.TrieTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The router of one node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class UnifiedRouter implements Router {

    private static final RoutingPolicy DEFAULT =
            RoutingPolicy.of(RoutingPolicy.DEFAULT_ID, TopicPattern.of("#"));
    private static final TopicPattern COMMAND_EVENTS = TopicPattern.of("mpreg.rpc.command.#");

    private final NodeInfo node;
    private final RouterSettings settings;
    private final Clock clock;
    private final TopicTable<Entry> table = new TrieTable<>();
    private final LatencyEstimates estimates = new LatencyEstimates();
    private final RouteMeters meters = new RouteMeters();
    private final RouteCache cache;
    private final AtomicInteger bindingsForAll = new AtomicInteger();
    private final AtomicInteger storedCommandWaits = new AtomicInteger();
    private final AtomicLong routes = new AtomicLong();
    private final Explainer explainer;
    private volatile PolicyTable policies = new PolicyTable(List.of(), DEFAULT);

    /**
     * Whether any route has had many filters. Until then, no publication pays for looking ahead.
     */
    private volatile boolean filtering;

    private volatile @Nullable ClusterRouting cluster;
    private volatile @Nullable InterestObserver observer;
    private volatile @Nullable OtherClusters otherClusters;

    /** The registrations between {@link #expectCluster} and {@link #join}. */
    private volatile @Nullable Set<Entry> early;

    /** Creates a router with default settings and the system clock. */
    public UnifiedRouter(NodeInfo node) {
        this(node, RouterSettings.defaults(), Clock.system());
    }

    public UnifiedRouter(NodeInfo node, RouterSettings settings, Clock clock) {
        this.node = node;
        this.settings = settings;
        this.clock = clock;
        this.cache = new RouteCache(settings, clock, estimates);
        this.explainer = new Explainer(node, this::decision);
    }

    // ---- the cluster

    /** Remembers the registrations of starting systems until {@link #join}. */
    public void expectCluster() {
        early = new LinkedHashSet<>();
    }

    /** Connects the router to the other nodes. Call it once, before there are clients. */
    public synchronized void join(ClusterRouting others) {
        Set<Entry> before = early;
        if (before != null) {
            before.forEach(entry -> others.added(entry.pattern(), entry.interest()));
        }
        cluster = others;
        early = null;
    }

    /**
     * An observer of the interests of all nodes. It is called on any thread, and must not block.
     */
    @FunctionalInterface
    public interface InterestObserver {
        void changed(TopicPattern pattern, Interest interest, boolean added);
    }

    /** Sets the observer of all later registrations. */
    public void observe(InterestObserver of) {
        observer = of;
    }

    /** Connects the router to other clusters. */
    public void federate(OtherClusters others) {
        otherClusters = others;
    }

    @Override
    public Optional<OtherClusters> otherClusters() {
        return Optional.ofNullable(otherClusters);
    }

    private void announce(TopicPattern pattern, Interest interest, boolean added) {
        InterestObserver watching = observer;
        if (watching != null) {
            watching.changed(pattern, interest, added);
        }
        if (early != null && remembers(new Entry(pattern, interest), added)) {
            return;
        }
        ClusterRouting others = cluster;
        if (others == null || !interest.reach().isLocal()) {
            return;
        }
        if (added) {
            others.added(pattern, interest);
        } else {
            others.removed(pattern, interest);
        }
    }

    private synchronized boolean remembers(Entry entry, boolean added) {
        Set<Entry> before = early;
        return before != null
                && entry.interest().reach().isLocal()
                && (added ? before.add(entry) : before.remove(entry));
    }

    @Override
    public CompletableFuture<Void> announced() {
        ClusterRouting others = cluster;
        return others == null ? CompletableFuture.completedFuture(null) : others.announced();
    }

    @Override
    public void awaitAnnounced() {
        ClusterRouting others = cluster;
        if (others != null) {
            others.awaitAnnounced();
        }
    }

    @Override
    public boolean commandsAwaitedElsewhere() {
        ClusterRouting others = cluster;
        return storedCommandWaits.get() > 0
                || (others != null && others.commandsAwaitedElsewhere());
    }

    private void countCommandWait(TopicPattern pattern, Interest interest, int change) {
        if (interest.kind() == InterestKind.HANDLER
                && interest.isOnEveryNode()
                && pattern.value().startsWith(TopicName.CONTROL_PREFIX)
                && pattern.overlaps(COMMAND_EVENTS)) {
            storedCommandWaits.addAndGet(change);
        }
    }

    // ---- interests, policies and estimates

    @Override
    public boolean add(TopicPattern pattern, Interest interest) {
        boolean added = table.add(pattern, new Entry(pattern, interest));
        if (added) {
            interest.guaranteeForAll().ifPresent(any -> bindingsForAll.incrementAndGet());
            countCommandWait(pattern, interest, 1);
            cache.changed(pattern);
            announce(pattern, interest, true);
        }
        return added;
    }

    @Override
    public boolean remove(TopicPattern pattern, Interest interest) {
        boolean removed = table.remove(pattern, new Entry(pattern, interest));
        if (removed) {
            interest.guaranteeForAll().ifPresent(any -> bindingsForAll.decrementAndGet());
            countCommandWait(pattern, interest, -1);
            cache.changed(pattern);
            announce(pattern, interest, false);
        }
        return removed;
    }

    @Override
    public boolean hasBindingsForAll() {
        return bindingsForAll.get() > 0;
    }

    @Override
    public List<Interest> matching(TopicName topic) {
        List<Interest> found = new ArrayList<>();
        table.values(topic, entry -> found.add(entry.interest()));
        return found;
    }

    /**
     * Drops the references to removed interests, which would otherwise stay until the next change.
     * A message in flight may still hold some.
     */
    public void letGo() {
        table.reclaim();
        cache.clear();
    }

    /**
     * Replaces all policies.
     *
     * @throws IllegalArgumentException if two of them have the same id
     */
    public synchronized void policies(List<RoutingPolicy> list) {
        Set<String> ids = new HashSet<>();
        for (RoutingPolicy policy : list) {
            if (!ids.add(policy.id())) {
                throw new IllegalArgumentException(
                        "there are two policies with the id '" + policy.id() + "'");
            }
        }
        PolicyTable before = policies;
        policies = new PolicyTable(list, DEFAULT);
        before.list().forEach(policy -> cache.changed(policy.pattern()));
        list.forEach(policy -> cache.changed(policy.pattern()));
    }

    @Override
    public void measured(TrafficClass trafficClass, double millis) {
        estimates.measured(trafficClass, millis);
    }

    // ---- routing

    @Override
    public RouteResult route(UnifiedMessage message) {
        if (isPlain(message) && !policies.byPriority()) {
            RouteCache.CachedRoute recent = cache.recent(message);
            if (recent != null) {
                meters.hit(recent.counters());
                return recent.result();
            }
        }
        return route(Query.of(message), message);
    }

    /* Returns whether the route depends only on topic, kind and priority. */
    private static boolean isPlain(UnifiedMessage message) {
        return message.provenance().path().isEmpty()
                && (message.headers().values().isEmpty() || message.targetCluster().isEmpty());
    }

    @Override
    public RouteResult route(TopicName topic, MessageKind kind, Priority priority) {
        return route(Query.of(topic, kind, priority), null);
    }

    private RouteResult route(Query query, @Nullable UnifiedMessage message) {
        PolicyTable now = policies;
        // Most control topics occur once, so caching their routes would not help.
        boolean cacheable = query.isCacheable() && query.kind() != MessageKind.CONTROL;
        RouteCache.CachedRoute cached = cacheable ? cached(query, now) : null;
        if (cached != null) {
            if (cached.unused().get() && cached.unused().getAndSet(false)) {
                meters.miss(cached.counters());
            } else {
                meters.hit(cached.counters());
            }
            if (message != null) {
                cache.remember(message, cached);
            }
            return cached.result();
        }
        Computed computed = cacheable ? computeAndCache(query, now, false) : compute(query, now);
        meters.miss(computed.counters);
        return computed.result;
    }

    @Override
    public boolean isQuick(TopicName topic, Priority priority) {
        if (!filtering) {
            return true;
        }
        RouteCache.CachedRoute cached =
                cached(Query.of(topic, MessageKind.PUBSUB, priority), policies);
        return cached != null && !cached.result().index().isCostly();
    }

    @Override
    public TargetIndex prepare(TopicName topic, Priority priority) {
        Query query = Query.of(topic, MessageKind.PUBSUB, priority);
        PolicyTable now = policies;
        RouteCache.CachedRoute cached = cached(query, now);
        return (cached != null ? cached.result() : computeAndCache(query, now, true).result)
                .index();
    }

    @Override
    public void filterChanged(TopicPattern pattern) {
        cache.changed(pattern);
    }

    private RouteCache.@Nullable CachedRoute cached(Query query, PolicyTable by) {
        return cache.find(key(query, by), query.topic());
    }

    private static RouteCache.Key key(Query query, PolicyTable by) {
        return new RouteCache.Key(
                query.topic(),
                query.kind(),
                by.byPriority() ? query.effectivePriority() : Priority.NORMAL);
    }

    private Computed computeAndCache(Query query, PolicyTable by, boolean ahead) {
        RouteCache.Basis basis = cache.basis(query.topic());
        Computed computed = compute(query, by);
        if (computed.result.index().hasFilters()) {
            filtering = true;
        }
        if (policies == by) {
            cache.put(
                    key(query, by),
                    new RouteCache.CachedRoute(
                            computed.result.fromCache(),
                            computed.disabled,
                            basis,
                            computed.counters,
                            new AtomicBoolean(ahead)));
        }
        return computed;
    }

    private record Computed(
            RouteResult result, List<Interest> disabled, RouteMeters.Counters counters) {}

    private Computed compute(Query query, PolicyTable by) {
        long begun = clock.nanos();
        RouteSelection selection = select(query, by);
        RouteResult result = selection.result(routes.incrementAndGet());
        RouteMeters.Counters counters = meters.counters(query.kind(), result);

        meters.computed(clock.nanos() - begun);
        return new Computed(result, List.copyOf(selection.disabled()), counters);
    }

    private RouteSelection select(Query query, PolicyTable by) {
        RouteSelection selection = selection(query, by);
        table.values(query.topic(), selection);
        selection.decide();
        return selection;
    }

    private RouteSelection selection(Query query, PolicyTable by) {
        RoutingPolicy policy = by.first(query.topic(), query.kind(), query.effectivePriority());
        return new RouteSelection(node, settings, estimates, query, policy);
    }

    @Override
    public RouteResult dispatch(UnifiedMessage message) {
        RouteResult route = route(message);
        ClusterRouting others = cluster;
        if (others != null && route.leavesNode()) {
            others.dispatch(message, route);
            return route;
        }
        List<Target> targets = route.targets();
        for (int i = 0; i < targets.size(); i++) {
            if (targets.get(i).interest() instanceof RouteReceiver receiver) {
                receiver.accept(message);
            }
        }
        return route;
    }

    @Override
    public boolean reachesAnyone(TopicName topic, MessageKind kind) {
        if (!table.matches(topic)) {
            return false;
        }
        return !decision(topic, kind).chosen().isEmpty();
    }

    @Override
    public BooleanSupplier audience(TopicName topic, MessageKind kind) {
        return new ReceiverProbe(
                cache.changes(), topic, table::matches, () -> reachesAnyone(topic, kind));
    }

    // ---- statistics and explanations

    @Override
    public RouterStatistics statistics() {
        return meters.read(policies.ids(), cache.size());
    }

    @Override
    public Explanation explain(TopicName topic, Optional<MessageKind> kind, Guarantee guarantee) {
        ClusterRouting others = cluster;
        MessageKind asked = kind.orElse(MessageKind.PUBSUB);
        return others == null || asked == MessageKind.RPC
                ? explainLocally(topic, asked, guarantee)
                : others.explain(topic, asked, guarantee);
    }

    /** Explains a route from this node's own table, without asking other nodes. */
    public Explanation explainLocally(TopicName topic, MessageKind kind, Guarantee guarantee) {
        return explainer.explain(topic, kind, guarantee);
    }

    @Override
    public Map<Interest, String> excludedByPolicy(
            TopicName topic, MessageKind kind, Priority priority) {
        return select(Query.of(topic, kind, priority), policies).excludedByPolicy();
    }

    /** Returns the limit of a policy that keeps a message from an interest; empty if none does. */
    public String limit(TopicName topic, MessageKind kind, Interest interest) {
        return selection(Query.of(topic, kind), policies)
                .limit(new Entry(DEFAULT.pattern(), interest), interest.reach());
    }

    /** Returns whether the policy for a message prefers local receivers. */
    public boolean prefersLocal(TopicName topic, MessageKind kind, Priority priority) {
        PolicyTable now = policies;
        return !now.list().isEmpty() && now.first(topic, kind, priority).preferLocal();
    }

    private RouteSelection decision(TopicName topic, MessageKind kind) {
        return select(Query.of(topic, kind), policies);
    }
}
