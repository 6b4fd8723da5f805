package io.mpreg.ejb;

import io.mpreg.engine.node.LocalNode;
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
import jakarta.inject.Inject;

/**
 * The host of the node as a whole. It joins the systems, gives them sessions and starts the
 * cluster; at the stop it hands their work to the other members.
 */
@Singleton
@Startup
@DependsOn("CallBean")
@PermitAll
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class NodeBean {

    @Inject NodeLifecycle lifecycle;
    @EJB ServicesBean services;
    @EJB RouterBean router;
    @EJB CacheBean cache;
    @EJB QueueBean queues;
    @EJB TopicBean topics;
    @EJB CallBean calls;

    private LocalNode node;

    @PostConstruct
    void open() {
        node =
                lifecycle.open(
                        () ->
                                LocalNode.over(
                                        services.shared(),
                                        router.system(),
                                        cache.system(),
                                        queues.system(),
                                        topics.system(),
                                        calls.system()));
        node.onApplicationStopped(services.workers()::renew);
    }

    @PreDestroy
    void close() {
        lifecycle.close(node);
    }

    public LocalNode node() {
        return node;
    }
}
