package io.mpreg.ejb;

import io.mpreg.engine.route.Router;
import io.mpreg.engine.system.RouterSystem;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.security.PermitAll;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;

/**
 * The host of the router, which matches every message with the interests that the other systems
 * register.
 */
@Singleton
@Startup
@DependsOn("ServicesBean")
@PermitAll
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class RouterBean {

    @Inject NodeLifecycle lifecycle;
    @EJB ServicesBean services;

    private RouterSystem system;

    @PostConstruct
    void open() {
        system = lifecycle.open(() -> RouterSystem.open(services.shared()));
    }

    @PreDestroy
    void close() {
        lifecycle.close(system);
    }

    public RouterSystem system() {
        return system;
    }

    /** Produces the router for injection, without a proxy. */
    @Produces
    public Router router() {
        return system.router();
    }
}
