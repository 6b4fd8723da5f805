package io.mpreg.engine.federation.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.FederationStatus;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.wire.text.LogText;
import java.util.List;
import java.util.Optional;

/**
 * The federation of a node for one client, under its permissions.
 *
 * @param cluster the node's cluster
 * @param port the federation; empty if it is not configured
 * @param permissions the client's permissions
 */
public record LocalFederation(
        String cluster, Optional<FederationPort> port, Permissions permissions)
        implements FederationClient {

    @Override
    public FederationStatus status() {
        permissions.authorize(Action.MONITOR, "federation.status");
        return port.map(FederationPort::status).orElseGet(() -> FederationStatus.disabled(cluster));
    }

    @Override
    public List<FederationRule> rules() {
        permissions.authorize(Action.MONITOR, "federation.rules");
        return port.map(FederationPort::rules).orElse(List.of());
    }

    @Override
    public boolean put(FederationRule rule) {
        return configured("federation.rule.put").put(rule);
    }

    @Override
    public boolean remove(String id) {
        permissions.authorize(Action.TRANSPORT, "federation.rule.remove");
        return port.isPresent() && port.get().remove(id);
    }

    @Override
    public FederationPlan plan() {
        permissions.authorize(Action.MONITOR, "federation.plan");
        return port.map(FederationPort::plan).orElseGet(this::alone);
    }

    private FederationPlan alone() {
        return new FederationPlan(
                cluster,
                List.of(cluster),
                List.of(),
                List.of(),
                List.of(),
                cluster + " (this cluster)\n",
                "digraph federation {\n  \"" + cluster + "\";\n}\n");
    }

    @Override
    public void openBreaker(String neighbour) {
        breaker(neighbour, true);
    }

    @Override
    public void resetBreaker(String neighbour) {
        breaker(neighbour, false);
    }

    private void breaker(String neighbour, boolean open) {
        FederationPort federation = configured("federation.breaker");
        List<String> links = federation.status().links().stream().map(LinkStatus::cluster).toList();
        if (!links.contains(neighbour)) {
            throw MpregException.of(
                    ErrorCode.NOT_FOUND,
                    "cluster "
                            + cluster
                            + " has no link to "
                            + LogText.of(neighbour)
                            + "; its links are "
                            + links);
        }
        federation.breaker(neighbour, open);
    }

    private FederationPort configured(String operation) {
        permissions.authorize(Action.TRANSPORT, operation);
        return port.orElseThrow(
                () ->
                        MpregException.of(
                                ErrorCode.CONFLICT,
                                "cluster "
                                        + cluster
                                        + " is not federated; set mpreg.federation.link.<cluster> on its nodes"));
    }
}
