package io.mpreg.ejb;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.spi.BridgePublication;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.ejb.cluster.Dialler;
import io.mpreg.ejb.cluster.FabricAcceptor;
import io.mpreg.ejb.federation.FederationAcceptor;
import io.mpreg.ejb.federation.GuardedDials;
import io.mpreg.ejb.federation.LinkBreakers;
import io.mpreg.ejb.session.SessionAcceptor;
import io.mpreg.ejb.session.TcpTransport;
import io.mpreg.ejb.session.TicketIssuer;
import io.mpreg.engine.federation.spi.FederationPort;
import io.mpreg.engine.gate.Tickets;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.system.OpenParts;
import io.mpreg.engine.time.Platform;
import io.mpreg.jmx.Departure;
import io.mpreg.jmx.EndpointWatch;
import io.mpreg.jmx.ExposureCheck;
import io.mpreg.network.ClusterTickets;
import io.mpreg.network.User;
import io.mpreg.network.fabric.Fabric;
import io.mpreg.network.federation.FederationSockets;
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
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.security.SecureRandom;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The host of the ways into the node: for clients on WebSocket and TCP, members, other clusters,
 * and the applications in this server. It starts last and stops first.
 */
@Singleton
@Startup
@DependsOn("AdminBean")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class TransportBean {

    private static final Logger LOG = System.getLogger(TransportBean.class.getName());

    @Inject NodeLifecycle lifecycle;
    @EJB ServicesBean services;
    @EJB NodeBean host;
    @Inject TicketIssuer tickets;
    @Inject SessionAcceptor clients;
    @Inject TcpTransport tcp;
    @Inject FabricAcceptor members;
    @Inject FederationAcceptor gateways;
    @Inject GuardedDials dials;
    @Inject Dialler dialler;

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
        LocalNode node = host.node();
        NodeConfiguration configuration = services.configuration();
        Platform platform = services.shared().platform();
        Optional<Fabric> fabric = services.fabric();
        BiConsumer<String, LongSupplier> gauges =
                (name, count) -> node.monitor().gauge(name, count::getAsLong);

        // Applications get the node last, and keep it during the hand-over.
        OpenParts publications = parts.add(new OpenParts());
        tickets.open(tickets(configuration, node, platform));
        parts.onClose(tickets::shut);
        Departure departure = fabric.isPresent() ? departure(node, platform, parts) : null;
        clients.open(node.sessions(), configuration.socket(), node.gate());
        parts.onClose(clients::shut);
        tcp.open(configuration.tcp(), platform, gauges);
        fabric.ifPresent(
                links -> {
                    links.counters().register(gauges);
                    members.open(links);
                });
        node.federation().ifPresent(port -> federate(port, configuration, platform, gauges));
        Consumer<Boolean> pauseLinks =
                paused -> {
                    tcp.pause(paused);
                    gateways.pause(paused);
                    fabric.ifPresent(links -> links.pause(paused));
                };
        Optional.ofNullable(EndpointWatch.of(node.sessions(), platform, departure, pauseLinks))
                .ifPresent(parts::add);
        NodeRegistry.publish(node);
        publications.onClose(() -> NodeRegistry.withdraw(node));
        publications.add(BridgePublication.publish(node));
        announce(node.info(), configuration, platform);
        return parts;
    }

    private Departure departure(LocalNode node, Platform platform, OpenParts parts) {
        Departure departure =
                parts.add(
                        new Departure(
                                ManagementFactory.getPlatformMBeanServer(),
                                platform,
                                node::prepareToLeave,
                                node::stay));
        parts.onClose(
                () -> {
                    // The server neither waits for TCP connections nor cuts them.
                    if (tcp.isOpen()) {
                        departure.finish();
                    }
                });
        return departure;
    }

    private void federate(
            FederationPort port,
            NodeConfiguration configuration,
            Platform platform,
            BiConsumer<String, LongSupplier> gauges) {
        boolean secured = configuration.socket().secured();
        FederationSockets sockets =
                new FederationSockets(
                        port,
                        configuration.dialling(),
                        new LinkBreakers(dials, dialler),
                        secured,
                        configuration.tcp().isOn(),
                        platform);
        gauges.accept("federation.sockets.refused", sockets::refused);
        gateways.open(sockets);
        port.start(sockets);
        if (!secured) {
            LOG.log(
                    Level.WARNING,
                    "anybody who reaches this server can claim to be a linked cluster; set mpreg.transport.secured");
        }
    }

    private static void announce(
            NodeInfo node, NodeConfiguration configuration, Platform platform) {
        LOG.log(
                Level.INFO,
                "node {0} of cluster {1} runs MPREG {2}; its data are in {3}; {4}",
                node.node(),
                node.cluster(),
                node.version(),
                configuration.node().data(),
                configuration.node().gate().access().summary());
        if (!configuration.socket().secured()) {
            new ExposureCheck(ManagementFactory.getPlatformMBeanServer(), platform).start();
        }
    }

    private static ClusterTickets tickets(
            NodeConfiguration configuration, LocalNode node, Platform platform) {
        Tickets<User> tickets =
                new Tickets<>(configuration.tickets(), platform.clock(), new SecureRandom());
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
