package io.mpreg.engine.session.admin;

import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.gate.Action.TRANSPORT;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.route.Explanation;
import io.mpreg.api.route.RoutingClient;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.wire.route.RouteForms;
import java.util.Optional;

/** The operations for route explanations, router statistics and routing policies. */
public final class RouteOperations {

    private RouteOperations() {}

    public static void operations(OperationRows<SessionClient> all) {
        all.add(RouteForms.EXPLAIN, MONITOR, WORKER, RouteOperations::explain);
        OperationRows<RoutingClient> rows = all.on(SessionClient::routing);
        rows.add(RouteForms.STATS, MONITOR, WORKER, (routing, none) -> routing.statistics());
        rows.add(RouteForms.POLICIES, MONITOR, WORKER, (routing, none) -> routing.policies());
        rows.add(RouteForms.PUT_POLICY, TRANSPORT, WORKER, RoutingClient::put)
                .provisionalIf((client, policy) -> client.hasProvisionalChanges());
        rows.add(RouteForms.REMOVE_POLICY, TRANSPORT, WORKER, RoutingClient::remove)
                .provisionalIf((client, policy) -> client.hasProvisionalChanges());
    }

    public static Explanation explain(SessionClient client, RouteForms.Explain request) {
        Optional<MessageKind> kind = request.kind().map(given -> MessageKind.valueOf(given.name()));
        return client.explain(
                request.topic(), kind, request.guarantee().orElse(Router.assumed(kind)));
    }
}
