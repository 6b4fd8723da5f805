package io.mpreg.ejb;

import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.system.QueueSystem;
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
 * The host of the queues, their journal and their replicas. The messages of queues can invalidate
 * entries, so the cache outlives them.
 */
@Singleton
@Startup
@DependsOn({"RouterBean", "CacheBean"})
@PermitAll
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class QueueBean {

    @Inject NodeLifecycle lifecycle;
    @EJB ServicesBean services;
    @EJB RouterBean router;

    private QueueSystem system;

    @PostConstruct
    void open() {
        system = lifecycle.open(() -> QueueSystem.open(services.shared(), router.system()));
    }

    @PreDestroy
    void close() {
        lifecycle.close(system);
    }

    public QueueSystem system() {
        return system;
    }

    /** Produces the queues for injection, without a proxy. */
    @Produces
    public QueueEngine engine() {
        return system.engine();
    }
}
