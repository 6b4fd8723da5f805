package io.mpreg.engine.route;

import io.mpreg.api.Priority;
import io.mpreg.api.Registration;
import io.mpreg.api.route.Explanation;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Short forms for tests that use the router. */
public final class Routes {

    private Routes() {}

    /** Explains a topic with the guarantee that the node assumes when a request names none. */
    public static Explanation explain(Router router, TopicName topic, Optional<MessageKind> kind) {
        return router.explain(topic, kind, Router.assumed(kind));
    }

    /** Registers a handler that runs on the publisher's thread. */
    public static Registration register(
            Router router, String id, TopicPattern pattern, Consumer<UnifiedMessage> handler) {
        final class Handler implements RouteReceiver, Registration {
            @Override
            public InterestKind kind() {
                return InterestKind.HANDLER;
            }

            @Override
            public String id() {
                return id;
            }

            @Override
            public void accept(UnifiedMessage message) {
                handler.accept(message);
            }

            @Override
            public void close() {
                router.remove(pattern, this);
            }
        }
        Handler registered = new Handler();
        router.add(pattern, registered);
        return registered;
    }

    static UnifiedMessage withHop(UnifiedMessage message, String cluster) {
        Provenance from = message.provenance();
        List<String> path = new ArrayList<>(from.path());
        path.add(cluster);
        return new UnifiedMessage(
                message.id(),
                message.topic(),
                message.kind(),
                message.guarantee(),
                message.priority(),
                message.payload(),
                message.headers(),
                new Provenance(from.system(), from.cluster(), path),
                message.timestamp(),
                message.deadline());
    }

    static RoutingPolicy forKinds(RoutingPolicy base, MessageKind... kinds) {
        return new RoutingPolicy(
                base.id(),
                base.pattern(),
                Set.of(kinds),
                base.priorities(),
                base.preferLocal(),
                base.maxFederationHops(),
                base.maxLatencyMs(),
                base.maxCost(),
                base.minReliability());
    }

    static RoutingPolicy forPriorities(RoutingPolicy base, Priority... priorities) {
        return new RoutingPolicy(
                base.id(),
                base.pattern(),
                base.kinds(),
                Set.of(priorities),
                base.preferLocal(),
                base.maxFederationHops(),
                base.maxLatencyMs(),
                base.maxCost(),
                base.minReliability());
    }

    static RoutingPolicy preferringLocal(RoutingPolicy base) {
        return new RoutingPolicy(
                base.id(),
                base.pattern(),
                base.kinds(),
                base.priorities(),
                true,
                base.maxFederationHops(),
                base.maxLatencyMs(),
                base.maxCost(),
                base.minReliability());
    }

    static RoutingPolicy within(
            RoutingPolicy base, int hops, double latencyMs, double cost, double reliability) {
        return new RoutingPolicy(
                base.id(),
                base.pattern(),
                base.kinds(),
                base.priorities(),
                base.preferLocal(),
                hops,
                latencyMs,
                cost,
                reliability);
    }
}
