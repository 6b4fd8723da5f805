package io.mpreg.ejb;

import io.mpreg.engine.rpc.RpcEngine;
import io.mpreg.engine.system.CallSystem;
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

/** The host of RPC: functions, and the requests that call them. */
@Singleton
@Startup
@DependsOn({"CacheBean", "QueueBean", "TopicBean"})
@PermitAll
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class CallBean {

    @Inject NodeLifecycle lifecycle;
    @EJB ServicesBean services;
    @EJB RouterBean router;
    @EJB CacheBean cache;
    @EJB QueueBean queues;
    @EJB TopicBean topics;

    private CallSystem system;

    @PostConstruct
    void open() {
        system =
                lifecycle.open(
                        () ->
                                CallSystem.open(
                                        services.shared(),
                                        router.system(),
                                        cache.system(),
                                        queues.system(),
                                        topics.system()));
    }

    @PreDestroy
    void close() {
        lifecycle.close(system);
    }

    public CallSystem system() {
        return system;
    }

    /** Produces RPC for injection, without a proxy. */
    @Produces
    public RpcEngine engine() {
        return system.engine();
    }
}
