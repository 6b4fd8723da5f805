package io.mpreg.ejb;

import io.mpreg.engine.definitions.StartImport;
import io.mpreg.engine.definitions.spi.StartFile;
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
import java.util.Optional;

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
    private Optional<StartImport> definitions = Optional.empty();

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
        node.onApplicationStopped(services.threadRenewal());
        definitions = services.configuration().definitions().map(this::beginImport);
    }

    private StartImport beginImport(StartFile file) {
        return lifecycle.open(() -> StartImport.begin(node, services.shared().platform(), file));
    }

    @PreDestroy
    void close() {
        definitions.ifPresent(lifecycle::close);
        lifecycle.close(node);
    }

    public LocalNode node() {
        return node;
    }
}
