package io.mpreg.ejb;

import io.mpreg.engine.pubsub.Exchange;
import io.mpreg.engine.system.TopicSystem;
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

/** The host of the topics: subscriptions, publications and durable names. */
@Singleton
@Startup
@DependsOn({"RouterBean", "QueueBean"})
@PermitAll
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class TopicBean {

    @Inject NodeLifecycle lifecycle;
    @EJB ServicesBean services;
    @EJB RouterBean router;
    @EJB QueueBean queues;

    private TopicSystem system;

    @PostConstruct
    void open() {
        system =
                lifecycle.open(
                        () ->
                                TopicSystem.open(
                                        services.shared(), router.system(), queues.system()));
    }

    @PreDestroy
    void close() {
        lifecycle.close(system);
    }

    public TopicSystem system() {
        return system;
    }

    /** Produces the exchange for injection, without a proxy. */
    @Produces
    public Exchange exchange() {
        return system.exchange();
    }
}
