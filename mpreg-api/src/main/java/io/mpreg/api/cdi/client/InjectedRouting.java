package io.mpreg.api.cdi.client;

import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.api.route.RoutingClient;
import java.util.List;
import java.util.Map;

/** The routing policies of the current node. */
record InjectedRouting(NodeTracker node) implements RoutingClient {

    @Override
    public boolean put(RoutePolicy policy) {
        return node.client().routing().put(policy);
    }

    @Override
    public boolean remove(String name) {
        return node.client().routing().remove(name);
    }

    @Override
    public List<RoutePolicyInfo> policies() {
        return node.client().routing().policies();
    }

    @Override
    public Map<String, Object> statistics() {
        return node.client().routing().statistics();
    }
}
