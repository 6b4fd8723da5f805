package io.mpreg.ejb;

import io.mpreg.api.cdi.config.Configuration;
import io.mpreg.api.spi.BridgePublication;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.ejb.admin.AdminPort;
import io.mpreg.ejb.cluster.Dialler;
import io.mpreg.ejb.cluster.DiallerPolicy;
import io.mpreg.ejb.cluster.FabricAcceptor;
import io.mpreg.ejb.federation.FederationAcceptor;
import io.mpreg.ejb.federation.GuardedDials;
import io.mpreg.ejb.federation.LinkBreakers;
import io.mpreg.ejb.health.NodeVitals;
import io.mpreg.ejb.session.SessionAcceptor;
import io.mpreg.ejb.session.TcpTransport;
import io.mpreg.ejb.session.TicketIssuer;
import io.mpreg.ejb.storage.LocalVitals;
import io.mpreg.ejb.storage.StorageInUseException;
import io.mpreg.ejb.storage.StorageOpening;
import io.mpreg.ejb.storage.StorageProbe;
import io.mpreg.ejb.telemetry.Telemetry;
import io.mpreg.engine.cluster.spi.ClusterSettings;
import io.mpreg.engine.federation.spi.FederationPort;
import io.mpreg.engine.gate.AccessSettings;
import io.mpreg.engine.gate.Tickets;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.executor.ServerPlatform;
import io.mpreg.jmx.Departure;
import io.mpreg.jmx.EndpointWatch;
import io.mpreg.jmx.ExposureCheck;
import io.mpreg.network.ClusterTickets;
import io.mpreg.network.User;
import io.mpreg.network.fabric.Fabric;
import io.mpreg.network.fabric.FabricSettings;
import io.mpreg.network.federation.FederationSockets;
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
import java.lang.management.ManagementFactory;
import java.security.SecureRandom;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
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
    private @Nullable Departure departure;
    private @Nullable Fabric fabric;
    private @Nullable Runnable stopTelemetry;

    @Resource ManagedThreadFactory threads;
    @Inject RunningNode running;
    @Inject StorageOpening opening;
    @Inject StorageProbe probe;
    @Inject NodeVitals vitals;
    @Inject SessionAcceptor door;
    @Inject TicketIssuer office;
    @Inject AdminPort admin;
    @Inject FabricAcceptor members;
    @Inject Dialler dialler;
    @Inject FederationAcceptor gateways;
    @Inject GuardedDials dials;
    @Inject TcpTransport tcp;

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
            fabric = fabric(configuration, platform);
            node = opened(configuration, platform);
            if (fabric != null) {
                departure =
                        new Departure(
                                ManagementFactory.getPlatformMBeanServer(),
                                platform.platform(),
                                node::prepareToLeave,
                                node::stay);
            }
            node.onApplicationStopped(platform.workers()::renew);
            admin.open(node, configuration, platform.platform(), source);
            stopTelemetry = Telemetry.start(node, source);
            running.started(node);
            vitals.begin(new LocalVitals(node, configuration.node().data(), probe));
            office.open(tickets(configuration, node, platform));
            AccessSettings access = configuration.node().gate().access();
            door.open(node.sessions(), configuration.socket(), access, node.gate().denials());
            listen(configuration, node, platform);
            if (fabric != null) {
                admitMembers(fabric, node);
            }
            federate(configuration, node, platform);
            Consumer<Boolean> pauseLinks =
                    paused -> {
                        tcp.pause(paused);
                        gateways.pause(paused);
                    };
            watch =
                    EndpointWatch.of(
                            node.sessions(),
                            platform.platform(),
                            departure,
                            fabric == null ? pauseLinks : pauseLinks.andThen(fabric::pause));
            NodeRegistry.publish(node);
            bridge = BridgePublication.publish(node);
            LOG.log(
                    Level.INFO,
                    "node {0} of cluster {1} runs MPREG {2}; its data are in {3}; {4}",
                    node.info().node(),
                    node.info().cluster(),
                    node.info().version(),
                    configuration.node().data(),
                    access.summary());
            if (!configuration.socket().secured()) {
                new ExposureCheck(ManagementFactory.getPlatformMBeanServer(), platform.platform())
                        .start();
            }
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
        if (departure != null) {
            if (tcp.isOpen()) {
                // The server neither waits for TCP connections nor cuts them.
                departure.finish();
            }
            departure.close();
            departure = null;
        }
        office.shut();
        admin.shut();
        vitals.end();
        if (stopTelemetry != null) {
            stopTelemetry.run();
            stopTelemetry = null;
        }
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
        gateways.shut();
        if (fabric != null) {
            members.shut();
            fabric.close();
            fabric = null;
        }
        tcp.shut();
        if (platform != null) {
            platform.close();
            platform = null;
        }
    }

    private @Nullable Fabric fabric(NodeConfiguration configuration, ServerPlatform on) {
        FabricSettings settings = configuration.fabric();
        if (settings.isClustered()) {
            return new Fabric(
                    settings,
                    configuration.node().identity(),
                    configuration.socket().secured(),
                    configuration.tcp().isOn(),
                    on.platform(),
                    new DiallerPolicy(dialler));
        }
        if (!settings.equals(FabricSettings.defaults())
                || !configuration.node().cluster().equals(ClusterSettings.defaults())) {
            LOG.log(
                    Level.WARNING,
                    "the keys mpreg.cluster.* have no effect without mpreg.cluster.url; the node is alone");
        }
        return null;
    }

    private void listen(NodeConfiguration configuration, LocalNode of, ServerPlatform on) {
        tcp.open(
                configuration.tcp(),
                on.platform(),
                (name, count) -> of.monitor().gauge(name, count::getAsLong));
    }

    private void admitMembers(Fabric to, LocalNode of) {
        to.counters().register((name, count) -> of.monitor().gauge(name, count::getAsLong));
        members.open(to);
    }

    private void federate(NodeConfiguration configuration, LocalNode of, ServerPlatform on) {
        FederationPort port = of.federation().orElse(null);
        if (port == null) {
            return;
        }
        boolean secured = configuration.socket().secured();
        FederationSockets sockets =
                new FederationSockets(
                        port,
                        configuration.dialling(),
                        new LinkBreakers(dials, dialler),
                        secured,
                        configuration.tcp().isOn(),
                        on.platform());
        of.monitor().gauge("federation.sockets.refused", sockets::refused);
        gateways.open(sockets);
        port.start(sockets);
        if (!secured) {
            LOG.log(
                    Level.WARNING,
                    "anybody who reaches this server can claim to be a linked cluster; set mpreg.transport.secured");
        }
    }

    private LocalNode opened(NodeConfiguration configuration, ServerPlatform on) {
        try {
            return opening.open(
                    configuration.node(),
                    on.platform(),
                    fabric == null ? Optional.empty() : Optional.of(fabric.group()));
        } catch (StorageInUseException e) {
            throw e.problem();
        }
    }

    private static ClusterTickets tickets(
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
        node.sessions().onUserEnded(tickets::revoke);
        // Open Liberty reads the members' answers on its request threads, two for each processor.
        int maxWaiting = Math.max(2, Runtime.getRuntime().availableProcessors());
        ClusterTickets shared = new ClusterTickets(tickets, node.cluster(), maxWaiting);
        node.monitor().gauge("transport.tickets.unchecked", shared::unchecked);
        return shared;
    }
}
