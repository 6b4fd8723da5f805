package io.mpreg.client.route;

import io.mpreg.api.Guarantee;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.api.route.RoutingClient;
import io.mpreg.client.connection.Connection;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.route.RouteForms;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Routing policies and explanations over a connection. */
public record RemoteRouting(Connection connection) implements RoutingClient {

    @Override
    public boolean put(RoutePolicy policy) {
        return connection.call(RouteForms.PUT_POLICY, policy);
    }

    @Override
    public boolean remove(String name) {
        return connection.call(RouteForms.REMOVE_POLICY, name);
    }

    @Override
    public List<RoutePolicyInfo> policies() {
        return connection.call(RouteForms.POLICIES, Nothing.VALUE);
    }

    @Override
    public Map<String, Object> statistics() {
        return connection.call(RouteForms.STATS, Nothing.VALUE);
    }

    /** Asks for the receivers of a message. */
    public Explanation explain(
            String topic, Optional<RouteKind> kind, Optional<Guarantee> guarantee) {
        return connection.call(RouteForms.EXPLAIN, new RouteForms.Explain(topic, kind, guarantee));
    }
}
