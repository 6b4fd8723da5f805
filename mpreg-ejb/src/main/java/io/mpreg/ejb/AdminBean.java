package io.mpreg.ejb;

import io.mpreg.config.NodeConfiguration;
import io.mpreg.ejb.admin.AdminPort;
import io.mpreg.ejb.health.NodeVitals;
import io.mpreg.ejb.storage.LocalVitals;
import io.mpreg.ejb.storage.StorageProbe;
import io.mpreg.ejb.telemetry.Telemetry;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.system.OpenParts;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;

/** The host of the operators' views of the node: REST, metrics, telemetry and health checks. */
@Singleton
@Startup
@DependsOn("NodeBean")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class AdminBean {

    @Inject NodeLifecycle lifecycle;
    @EJB ServicesBean services;
    @EJB NodeBean node;
    @Inject AdminPort admin;
    @Inject NodeVitals vitals;
    @Inject StorageProbe probe;

    private OpenParts opened;

    @PostConstruct
    void open() {
        opened = lifecycle.open(() -> OpenParts.allOrNone(this::open));
    }

    @PreDestroy
    void close() {
        lifecycle.close(opened);
    }

    private OpenParts open(OpenParts parts) {
        LocalNode local = node.node();
        NodeConfiguration configuration = services.configuration();
        parts.onClose(admin::shut);
        admin.open(local, configuration, services.shared().platform(), services.source());
        parts.onClose(Telemetry.start(local, services.source()));
        vitals.gateReadiness(configuration.operator().readiness());
        vitals.begin(new LocalVitals(local, configuration.node().data(), probe));
        parts.onClose(vitals::end);
        return parts;
    }
}
