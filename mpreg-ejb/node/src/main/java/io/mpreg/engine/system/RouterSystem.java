package io.mpreg.engine.system;

import io.mpreg.engine.federation.FederationEngine;
import io.mpreg.engine.policy.Policies;
import io.mpreg.engine.route.PolicyBook;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.time.Clock;
import java.util.Optional;

/**
 * The router of a node, in which all other systems register their interests.
 *
 * @param policies the routing policies, which the registry stores
 * @param federation the observer of the interests that the systems restore; empty unless federation
 *     is configured
 */
public record RouterSystem(
        UnifiedRouter router, Policies policies, Optional<FederationEngine.Starting> federation)
        implements AutoCloseable {

    /** Creates the router and restores its policies. */
    public static RouterSystem open(NodeServices node) {
        NodeSettings settings = node.settings();
        Clock clock = node.platform().clock();
        UnifiedRouter router = new UnifiedRouter(node.info(), settings.router(), clock);
        node.cluster().ifPresent(members -> router.expectCluster());
        Optional<FederationEngine.Starting> federation =
                settings.federation().map(links -> new FederationEngine.Starting(links, router));
        PolicyBook book = new PolicyBook(router, settings.router().policies());
        return new RouterSystem(
                router,
                new Policies(book, node.registry(), node.cluster(), clock, node.ulids()),
                federation);
    }

    /** Drops the cached routes, which refer to the applications' listeners. */
    @Override
    public void close() {
        router.letGo();
    }
}
