package io.mpreg.engine.session.admin;

import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.gate.Action.TRANSPORT;
import static io.mpreg.engine.session.core.Threading.READER;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.federation.FederationClient;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.wire.federation.FederationForms;
import io.mpreg.wire.federation.FederationForms.BreakerAction;
import io.mpreg.wire.federation.FederationForms.LinkBreaker;

/** The operations for the links and rules between clusters. */
public final class FederationOperations {

    private FederationOperations() {}

    public static void operations(OperationRows<FederationClient> rows) {
        rows.add(FederationForms.STATUS, MONITOR, READER, (links, none) -> links.status());
        rows.add(FederationForms.RULES, MONITOR, READER, (links, none) -> links.rules());
        rows.add(FederationForms.PLAN, MONITOR, WORKER, (links, none) -> links.plan());
        rows.addVoid(FederationForms.BREAKER, TRANSPORT, WORKER, FederationOperations::breaker);
        rows.add(FederationForms.PUT_RULE, TRANSPORT, WORKER, FederationClient::put)
                .provisionalIf((client, rule) -> client.hasProvisionalChanges());
        rows.add(FederationForms.REMOVE_RULE, TRANSPORT, WORKER, FederationClient::remove)
                .provisionalIf((client, rule) -> client.hasProvisionalChanges());
    }

    private static void breaker(FederationClient links, LinkBreaker change) {
        if (change.action() == BreakerAction.OPEN) {
            links.openBreaker(change.cluster());
        } else {
            links.resetBreaker(change.cluster());
        }
    }
}
