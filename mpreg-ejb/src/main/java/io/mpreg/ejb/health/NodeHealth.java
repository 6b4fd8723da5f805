package io.mpreg.ejb.health;

import io.mpreg.api.monitor.HealthReport;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.Locale;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.eclipse.microprofile.health.Startup;

/**
 * The three health checks of a node.
 *
 * <p>Started: the configuration is valid and the data is recovered. Ready: the node has been
 * current since its start, accepts requests and a test write succeeds; full storage counts as
 * ready, because consumers can still free it. Live: always, because a failing client or application
 * is no reason to restart a server.
 */
@ApplicationScoped
public class NodeHealth {

    private final NodeVitals vitals;

    protected NodeHealth() {
        this(new NodeVitals());
    }

    @Inject
    public NodeHealth(NodeVitals vitals) {
        this.vitals = vitals;
    }

    @Produces
    @ApplicationScoped
    @Startup
    HealthCheck started() {
        return () -> check("mpreg-started", vitals.find().isPresent());
    }

    @Produces
    @ApplicationScoped
    @Readiness
    HealthCheck ready() {
        return () ->
                check(
                        "mpreg-ready",
                        !vitals.gatesReadiness()
                                || vitals.find()
                                        .filter(node -> node.whyNotReady().isEmpty())
                                        .filter(Vitals::isStorageUsable)
                                        .isPresent());
    }

    @Produces
    @ApplicationScoped
    @Liveness
    HealthCheck live() {
        return () -> check("mpreg-live", true);
    }

    private HealthCheckResponse check(String name, boolean up) {
        HealthCheckResponseBuilder response = HealthCheckResponse.named(name).status(up);
        vitals.find().ifPresent(node -> describe(node, response));
        return response.build();
    }

    private static void describe(Vitals vitals, HealthCheckResponseBuilder response) {
        HealthReport health = vitals.report();
        response.withData("node", vitals.node().node());
        response.withData("cluster", vitals.node().cluster());
        vitals.whyNotReady()
                .ifPresent(why -> response.withData("notReady", why + "; run 'mpreg check'"));
        response.withData("storage", vitals.storage());
        response.withData("status", health.status().name());
        if (!health.shortages().isEmpty()) {
            response.withData("shortages", String.join("; ", health.shortages()));
        }
        if (!health.reasons().isEmpty()) {
            response.withData("reasons", String.join("; ", health.reasons()));
        }
        health.systems()
                .forEach(
                        (system, state) ->
                                response.withData(
                                        system.label().toLowerCase(Locale.ROOT),
                                        state.status().name()));
    }
}
