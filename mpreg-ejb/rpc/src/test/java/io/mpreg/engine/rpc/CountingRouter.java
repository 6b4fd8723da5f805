package io.mpreg.engine.rpc;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Priority;
import io.mpreg.api.route.Explanation;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.RouteResult;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.route.RouterStatistics;
import io.mpreg.engine.route.TargetIndex;
import io.mpreg.engine.route.TrafficClass;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** A router that counts registered interests and records dispatched messages. */
final class CountingRouter implements Router {

    final AtomicInteger registered = new AtomicInteger();
    final List<UnifiedMessage> dispatched = new ArrayList<>();
    private final Router router;

    CountingRouter(Router router) {
        this.router = router;
    }

    @Override
    public boolean add(TopicPattern pattern, Interest interest) {
        boolean added = router.add(pattern, interest);
        if (added) {
            registered.incrementAndGet();
        }
        return added;
    }

    @Override
    public boolean remove(TopicPattern pattern, Interest interest) {
        boolean removed = router.remove(pattern, interest);
        if (removed) {
            registered.decrementAndGet();
        }
        return removed;
    }

    @Override
    public RouteResult route(UnifiedMessage message) {
        return router.route(message);
    }

    @Override
    public RouteResult route(TopicName topic, MessageKind kind, Priority priority) {
        return router.route(topic, kind, priority);
    }

    @Override
    public RouteResult dispatch(UnifiedMessage message) {
        dispatched.add(message);
        return router.dispatch(message);
    }

    @Override
    public boolean reachesAnyone(TopicName topic, MessageKind kind) {
        return router.reachesAnyone(topic, kind);
    }

    @Override
    public Explanation explain(TopicName topic, Optional<MessageKind> kind, Guarantee guarantee) {
        return router.explain(topic, kind, guarantee);
    }

    @Override
    public Map<Interest, String> excludedByPolicy(
            TopicName topic, MessageKind kind, Priority priority) {
        return router.excludedByPolicy(topic, kind, priority);
    }

    @Override
    public BooleanSupplier audience(TopicName topic, MessageKind kind) {
        return router.audience(topic, kind);
    }

    @Override
    public void measured(TrafficClass trafficClass, double millis) {
        router.measured(trafficClass, millis);
    }

    @Override
    public RouterStatistics statistics() {
        return router.statistics();
    }

    @Override
    public CompletableFuture<Void> announced() {
        return router.announced();
    }

    @Override
    public boolean commandsAwaitedElsewhere() {
        return router.commandsAwaitedElsewhere();
    }

    @Override
    public boolean hasBindingsForAll() {
        return router.hasBindingsForAll();
    }

    @Override
    public List<Interest> matching(TopicName topic) {
        return router.matching(topic);
    }

    @Override
    public void awaitAnnounced() {
        router.awaitAnnounced();
    }

    @Override
    public Optional<OtherClusters> otherClusters() {
        return router.otherClusters();
    }

    @Override
    public boolean isQuick(TopicName topic, Priority priority) {
        return router.isQuick(topic, priority);
    }

    @Override
    public TargetIndex prepare(TopicName topic, Priority priority) {
        return router.prepare(topic, priority);
    }

    @Override
    public void filterChanged(TopicPattern pattern) {
        router.filterChanged(pattern);
    }
}
