package io.mpreg.ejb;

import io.mpreg.api.cdi.config.Configuration;
import io.mpreg.api.spi.BridgePublication;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.ejb.config.NodeConfiguration;
import io.mpreg.ejb.executor.ServerPlatform;
import io.mpreg.ejb.health.NodeVitals;
import io.mpreg.ejb.session.EndpointWatch;
import io.mpreg.ejb.session.SessionAcceptor;
import io.mpreg.ejb.session.TicketIssuer;
import io.mpreg.ejb.session.User;
import io.mpreg.ejb.storage.LocalVitals;
import io.mpreg.ejb.storage.StorageInUseException;
import io.mpreg.ejb.storage.StorageOpening;
import io.mpreg.ejb.storage.StorageProbe;
import io.mpreg.engine.gate.Tickets;
import io.mpreg.engine.node.LocalNode;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.inject.Inject;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.util.Locale;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

/**
 * Starts the node with the application and stops it with the application; nothing else.
 *
 * <p><b>Failure.</b> A wrong configuration or unusable storage refuses the start of the
 * application, with a message that says what to do.
 */
@Singleton
@Startup
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class NodeBean {

    private static final Logger LOG = System.getLogger(NodeBean.class.getName());

    private @Nullable ServerPlatform platform;
    private @Nullable LocalNode node;
    private @Nullable BridgePublication bridge;
    private @Nullable EndpointWatch watch;

    @Resource ManagedThreadFactory threads;
    @Inject RunningNode running;
    @Inject StorageOpening opening;
    @Inject StorageProbe probe;
    @Inject NodeVitals vitals;
    @Inject SessionAcceptor door;
    @Inject TicketIssuer office;

    @PostConstruct
    void start() {
        try {
            Configuration source = Configuration.of(ConfigProvider.getConfig());
            NodeConfiguration configuration = NodeConfiguration.read(source, source.names());
            configuration.notices().forEach(notice -> LOG.log(Level.WARNING, "{0}", notice));
            configuration
                    .unknown(source.names())
                    .forEach(key -> LOG.log(Level.WARNING, "{0}", key));
            platform = new ServerPlatform(configuration.workers(), threads);
            node = opened(configuration, platform);
            node.onApplicationStopped(platform.workers()::renew);
            running.started(node);
            vitals.begin(new LocalVitals(node, configuration.node().data(), probe));
            office.open(tickets(configuration, node, platform));
            door.open(node.sessions(), configuration.socket());
            watch = EndpointWatch.of(node.sessions(), platform.platform().timers());
            NodeRegistry.publish(node);
            bridge = BridgePublication.publish(node);
            LOG.log(
                    Level.INFO,
                    "node {0} of cluster {1} runs MPREG {2}; its data are in {3}",
                    node.info().node(),
                    node.info().cluster(),
                    node.info().version(),
                    configuration.node().data());
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "MPREG does not start: {0}", String.valueOf(e));
            stop();
            throw e;
        }
    }

    /*
     * Stops the node without using the server's executors, which may already be shut down.
     */
    @PreDestroy
    void stop() {
        door.shut();
        if (watch != null) {
            watch.close();
            watch = null;
        }
        office.shut();
        vitals.end();
        running.stopped();
        if (bridge != null) {
            bridge.close();
            bridge = null;
        }
        if (node != null) {
            NodeRegistry.withdraw(node);
            node.close();
            LOG.log(Level.INFO, "node {0} has stopped", node.info().node());
            node = null;
        }
        if (platform != null) {
            platform.close();
            platform = null;
        }
    }

    private LocalNode opened(NodeConfiguration configuration, ServerPlatform on) {
        try {
            return opening.open(configuration.node(), on.platform());
        } catch (StorageInUseException e) {
            throw e.problem();
        }
    }

    private static Tickets<User> tickets(
            NodeConfiguration configuration, LocalNode node, ServerPlatform platform) {
        Tickets<User> tickets =
                new Tickets<>(
                        configuration.tickets(), platform.platform().clock(), new SecureRandom());
        node.monitor().gauge("transport.tickets.unused", tickets::unused);
        for (Tickets.Outcome fate : Tickets.Outcome.values()) {
            node.monitor()
                    .gauge(
                            "transport.tickets." + fate.name().toLowerCase(Locale.ROOT),
                            () -> tickets.counted(fate));
        }
        return tickets;
    }
}
