package io.mpreg.client.route;

import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.FederationStatus;
import io.mpreg.client.connection.Connection;
import io.mpreg.wire.federation.FederationForms;
import io.mpreg.wire.federation.FederationForms.BreakerAction;
import io.mpreg.wire.federation.FederationForms.LinkBreaker;
import io.mpreg.wire.form.Nothing;
import java.util.List;

/** The federation's links and rules over a connection. */
public record RemoteFederation(Connection connection) implements FederationClient {

    @Override
    public FederationStatus status() {
        return connection.call(FederationForms.STATUS, Nothing.VALUE);
    }

    @Override
    public List<FederationRule> rules() {
        return connection.call(FederationForms.RULES, Nothing.VALUE);
    }

    @Override
    public boolean put(FederationRule rule) {
        return connection.call(FederationForms.PUT_RULE, rule);
    }

    @Override
    public boolean remove(String id) {
        return connection.call(FederationForms.REMOVE_RULE, id);
    }

    @Override
    public FederationPlan plan() {
        return connection.call(FederationForms.PLAN, Nothing.VALUE);
    }

    @Override
    public void openBreaker(String cluster) {
        connection.call(FederationForms.BREAKER, new LinkBreaker(cluster, BreakerAction.OPEN));
    }

    @Override
    public void resetBreaker(String cluster) {
        connection.call(FederationForms.BREAKER, new LinkBreaker(cluster, BreakerAction.RESET));
    }
}
