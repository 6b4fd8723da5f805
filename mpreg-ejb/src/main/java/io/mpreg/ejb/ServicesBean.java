package io.mpreg.ejb;

import io.mpreg.api.cdi.config.DevProfile;
import io.mpreg.api.config.Configuration;
import io.mpreg.config.ChangedKeys;
import io.mpreg.config.DevDefaults;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.ejb.cluster.Dialler;
import io.mpreg.ejb.cluster.DiallerPolicy;
import io.mpreg.ejb.cluster.FabricAcceptor;
import io.mpreg.ejb.federation.FederationAcceptor;
import io.mpreg.ejb.session.TcpTransport;
import io.mpreg.ejb.storage.StorageInUseException;
import io.mpreg.ejb.storage.StorageOpening;
import io.mpreg.engine.cluster.spi.ClusterSettings;
import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.system.NodeServices;
import io.mpreg.engine.system.OpenParts;
import io.mpreg.engine.time.Platform;
import io.mpreg.executor.ServerPlatform;
import io.mpreg.jmx.MissingLibraries;
import io.mpreg.jmx.ShutdownLog;
import io.mpreg.network.database.JdbcVoteTable;
import io.mpreg.network.database.NamedDataSource;
import io.mpreg.network.fabric.Fabric;
import io.mpreg.network.fabric.FabricSettings;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.annotation.security.PermitAll;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.logging.LogManager;
import javax.naming.InitialContext;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * The host of what all systems share: configuration, threads, memory budget, monitor, registry and
 * the links to other nodes.
 */
@Singleton
@Startup
@PermitAll
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class ServicesBean {

    private static final Logger LOG = System.getLogger(ServicesBean.class.getName());

    @Resource ManagedThreadFactory threads;
    @Inject NodeLifecycle lifecycle;
    @Inject StorageOpening storage;
    @Inject Dialler dialler;
    @Inject FabricAcceptor members;
    @Inject FederationAcceptor gateways;
    @Inject TcpTransport tcp;

    private Opened opened;

    private record Opened(
            Configuration source,
            NodeConfiguration configuration,
            ServerPlatform server,
            Optional<Fabric> fabric,
            NodeServices shared,
            OpenParts parts)
            implements AutoCloseable {
        @Override
        public void close() {
            parts.close();
        }
    }

    @PostConstruct
    void open() {
        opened = lifecycle.open(() -> OpenParts.allOrNone(this::open));
    }

    @PreDestroy
    void close() {
        if (lifecycle.close(opened)) {
            LOG.log(Level.INFO, "node {0} has stopped", shared().info().node());
        }
    }

    private Opened open(OpenParts parts) {
        Config config = ConfigProvider.getConfig();
        Configuration source = DevDefaults.below(Configuration.of(Config.class, config));
        if (DevProfile.isActive(source)) {
            LOG.log(
                    Level.INFO,
                    "the profile dev is active, so calls and deliveries time out only after an hour");
        }
        NodeConfiguration configuration = NodeConfiguration.read(source, source.names());
        configuration.notices().forEach(notice -> LOG.log(Level.WARNING, "{0}", notice));
        configuration.unknown(source.names()).forEach(key -> LOG.log(Level.WARNING, "{0}", key));
        parts.onClose(ShutdownLog.keepOpen(LogManager.getLogManager()));
        ServerPlatform server = parts.add(new ServerPlatform(configuration.workers(), threads));
        parts.add(new ChangedKeys(() -> Configuration.of(Config.class, config), server.platform()));
        MissingLibraries.watch(server.platform().workers()).ifPresent(parts::add);
        // TransportBean opens the ports. They close here, after the systems have said goodbye.
        parts.onClose(tcp::shut);
        Optional<Fabric> fabric = fabric(configuration, server.platform()).map(parts::add);
        Optional<VoteTable> witness =
                configuration
                        .fabric()
                        .witness()
                        .map(name -> new NamedDataSource(name, InitialContext::doLookup))
                        .map(named -> parts.add(new JdbcVoteTable(named, server.platform())));
        parts.onClose(members::shut);
        parts.onClose(gateways::shut);
        try {
            NodeServices shared =
                    parts.add(
                            storage.open(
                                    configuration.node(),
                                    server.platform(),
                                    fabric.map(Fabric::group),
                                    witness));
            return new Opened(source, configuration, server, fabric, shared, parts);
        } catch (StorageInUseException e) {
            throw e.problem();
        }
    }

    private Optional<Fabric> fabric(NodeConfiguration configuration, Platform platform) {
        FabricSettings settings = configuration.fabric();
        if (settings.isClustered()) {
            return Optional.of(
                    new Fabric(
                            settings,
                            configuration.node().identity(),
                            configuration.socket().secured(),
                            configuration.tcp().isOn(),
                            platform,
                            new DiallerPolicy(dialler)));
        }
        if (!settings.equals(FabricSettings.defaults())
                || !configuration.node().cluster().equals(ClusterSettings.defaults())) {
            LOG.log(
                    Level.WARNING,
                    "the keys mpreg.cluster.* have no effect without mpreg.cluster.url; the node is alone");
        }
        return Optional.empty();
    }

    public NodeServices shared() {
        return opened.shared();
    }

    public NodeConfiguration configuration() {
        return opened.configuration();
    }

    /** Returns the keys as the server has them, with their origins. */
    public Configuration source() {
        return opened.source();
    }

    /**
     * Returns the action that discards what a stopped application has left in the node's threads.
     * It also works while this bean stops.
     */
    public Runnable threadRenewal() {
        return opened.server()::renewThreads;
    }

    /** Returns the links to the other members; empty for a node that is alone. */
    public Optional<Fabric> fabric() {
        return opened.fabric();
    }

    /** Produces the monitor for injection, without a proxy. */
    @Produces
    public NodeMonitor monitor() {
        return shared().monitor();
    }
}
