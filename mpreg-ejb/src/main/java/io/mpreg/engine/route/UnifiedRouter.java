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
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    private final NodeInfo node;
    private final RouterSettings settings;
    private final Clock clock;
    private final TopicTable<Entry> table = new TrieTable<>();
    private final LatencyEstimates estimates = new LatencyEstimates();
    private final RouteMeters meters = new RouteMeters();
    private final RouteCache cache;
    private final AtomicLong routes = new AtomicLong();
    private final Explainer explainer;
    private volatile PolicyTable policies = new PolicyTable(List.of(), DEFAULT);

    /** A router with the defaults and the clock of the machine. */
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

    // ---- what routes depend on

    @Override
    public boolean add(TopicPattern pattern, Interest interest) {
        boolean added = table.add(pattern, new Entry(pattern, interest));
        if (added) {
            cache.changed(pattern);
        }
        return added;
    }

    @Override
    public boolean remove(TopicPattern pattern, Interest interest) {
        boolean removed = table.remove(pattern, new Entry(pattern, interest));
        if (removed) {
            cache.changed(pattern);
        }
        return removed;
    }

    /**
     * Lets go of interests that were removed, which would be held until something changes again. A
     * message that is on its way may still hold some.
     */
    public void letGo() {
        table.reclaim();
        cache.clear();
    }

    /**
     * Puts policies in force instead of those before.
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
    public void measured(TrafficClass lane, double millis) {
        estimates.measured(lane, millis);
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

    /* Whether topic and kind say everything that routes depend on, but for the priority. */
    private static boolean isPlain(UnifiedMessage message) {
        return message.provenance().path().isEmpty()
                && (message.headers().values().isEmpty() || message.targetCluster().isEmpty());
    }

    @Override
    public RouteResult route(TopicName topic, MessageKind kind) {
        return route(Query.of(topic, kind), null);
    }

    private RouteResult route(Query question, @Nullable UnifiedMessage message) {
        // Topics of the control plane are mostly seen once: keeping their routes helps nobody.
        if (!question.isCacheable() || question.kind() == MessageKind.CONTROL) {
            return compute(question, policies).result();
        }
        PolicyTable now = policies;
        TopicName topic = question.topic();
        RouteCache.Key key =
                new RouteCache.Key(
                        topic,
                        question.kind(),
                        now.byPriority() ? question.effectivePriority() : Priority.NORMAL);
        RouteCache.CachedRoute kept = cache.find(key, topic);
        if (kept != null) {
            meters.hit(kept.counters());
            if (message != null) {
                cache.remember(message, kept);
            }
            return kept.result();
        }
        RouteCache.Basis basis = cache.basis(topic);
        Computed computed = compute(question, now);
        RouteResult result = computed.result;
        if (policies == now) {
            cache.put(
                    key,
                    new RouteCache.CachedRoute(
                            result.fromCache(), computed.disabled, basis, computed.tally));
        }
        return result;
    }

    private record Computed(
            RouteResult result, List<Interest> disabled, RouteMeters.Counters tally) {}

    private Computed compute(Query question, PolicyTable by) {
        long begun = clock.nanos();
        PolicyTable.Ranked policy =
                by.first(question.topic(), question.kind(), question.effectivePriority());
        RouteSelection selection = select(question, policy.policy());
        RouteResult result = selection.result(routes.incrementAndGet());
        RouteMeters.Counters tally = meters.counters(question.kind(), result);
        meters.miss(tally);
        meters.computed(clock.nanos() - begun);
        return new Computed(result, List.copyOf(selection.disabled()), tally);
    }

    private RouteSelection select(Query question, RoutingPolicy policy) {
        RouteSelection selection = new RouteSelection(node, settings, estimates, question, policy);
        table.values(question.topic(), selection);
        selection.decide();
        return selection;
    }

    @Override
    public RouteResult dispatch(UnifiedMessage message) {
        RouteResult route = route(message);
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

    // ---- telling about it

    @Override
    public RouterStatistics statistics() {
        return meters.read(policies.ids(), cache.size());
    }

    @Override
    public Explanation explain(TopicName topic, Optional<MessageKind> kind, Guarantee guarantee) {
        return explainer.explain(topic, kind, guarantee);
    }

    private RouteSelection decision(TopicName topic, MessageKind kind) {
        Query question = Query.of(topic, kind);
        return select(question, policies.first(topic, kind, question.effectivePriority()).policy());
    }
}
