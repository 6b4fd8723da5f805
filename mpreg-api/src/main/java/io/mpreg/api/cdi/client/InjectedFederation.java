package io.mpreg.api.cdi.client;

import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.FederationStatus;
import java.util.List;

/** The federation of the current node. */
record InjectedFederation(NodeTracker node) implements FederationClient {

    @Override
    public FederationStatus status() {
        return node.client().federation().status();
    }

    @Override
    public List<FederationRule> rules() {
        return node.client().federation().rules();
    }

    @Override
    public boolean put(FederationRule rule) {
        return node.client().federation().put(rule);
    }

    @Override
    public boolean remove(String id) {
        return node.client().federation().remove(id);
    }

    @Override
    public FederationPlan plan() {
        return node.client().federation().plan();
    }

    @Override
    public void openBreaker(String cluster) {
        node.client().federation().openBreaker(cluster);
    }

    @Override
    public void resetBreaker(String cluster) {
        node.client().federation().resetBreaker(cluster);
    }
}
