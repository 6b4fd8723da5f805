package io.mpreg.ejb;

import io.mpreg.engine.cache.CacheEngine;
import io.mpreg.engine.system.CacheSystem;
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

/** The host of the cache and its regions. */
@Singleton
@Startup
@DependsOn("RouterBean")
@PermitAll
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class CacheBean {

    @Inject NodeLifecycle lifecycle;
    @EJB ServicesBean services;
    @EJB RouterBean router;

    private CacheSystem system;

    @PostConstruct
    void open() {
        system = lifecycle.open(() -> CacheSystem.open(services.shared(), router.system()));
    }

    @PreDestroy
    void close() {
        lifecycle.close(system);
    }

    public CacheSystem system() {
        return system;
    }

    /** Produces the cache for injection, without a proxy. */
    @Produces
    public CacheEngine engine() {
        return system.engine();
    }
}
