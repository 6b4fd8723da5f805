package io.mpreg.jms.adapter;

import io.mpreg.api.MpregException;
import io.mpreg.api.spi.MessageDrivenBeans;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.JMSException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.ResourceAdapterInternalException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * The resource adapter of {@code mpreg-jms.rar}. Its properties are the defaults of its factories
 * and activations. It starts without a node.
 *
 * <p><b>Threads.</b> Thread-safe. Beans run on threads of its own: a server's work manager has too
 * few for calls that wait for a commit.
 *
 * @since 0.3
 */
public final class MpregResourceAdapter extends AdapterProperties implements ResourceAdapter {

    private static final long serialVersionUID = 1L;

    private transient volatile @Nullable Running running;

    /** Creates one without properties. */
    public MpregResourceAdapter() {}

    @Override
    public void start(BootstrapContext server) throws ResourceAdapterInternalException {
        try {
            Login.of(settings());
            settings().options();
        } catch (MpregException e) {
            throw new ResourceAdapterInternalException(JmsErrors.of(e).getMessage(), e);
        }
        SharedClients clients = new SharedClients();
        running =
                new Running(
                        clients,
                        new CurrentTransaction(server.getTransactionSynchronizationRegistry()),
                        new Activations(new DeclaredBeans(clients.threads())),
                        new ConcurrentHashMap<>());
        MessageDrivenBeans.adapterStarted();
    }

    @Override
    public void stop() {
        Running last = running;
        if (last != null) {
            MessageDrivenBeans.adapterStopped();
            last.activations.close();
            running = null;
            last.clients.close();
        }
    }

    private Running running() {
        Running known = running;
        if (known == null) {
            throw SharedClients.stopped();
        }
        return known;
    }

    SharedClients clients() {
        return running().clients;
    }

    CurrentTransaction transaction() {
        return running().transaction;
    }

    Activations activations() {
        return running().activations;
    }

    @Override
    public void endpointActivation(MessageEndpointFactory endpoints, ActivationSpec spec)
            throws ResourceException {
        try {
            Settings bean =
                    BeanLookups.inherit(((MpregActivationSpec) spec).settings(), settings());
            activations()
                    .add(
                            endpoints,
                            spec,
                            new Activation(endpoints, bean, clients(), transaction()));
        } catch (JMSException | MpregException | NoSuchMethodException e) {
            throw ResourceErrors.invalid(e);
        }
    }

    @Override
    public void endpointDeactivation(MessageEndpointFactory endpoints, ActivationSpec spec) {
        Running known = running;
        if (known != null) {
            known.activations.remove(endpoints, spec);
        }
    }

    /** Returns a resource for each login of the given beans, to recover their branches. */
    @Override
    public XAResource[] getXAResources(ActivationSpec[] specs) throws ResourceException {
        Set<XAResource> resources = new LinkedHashSet<>();
        try {
            for (ActivationSpec spec : specs) {
                Settings bean = ((MpregActivationSpec) spec).settings();
                PooledConnection connection =
                        running()
                                .recovery
                                .computeIfAbsent(
                                        BeanLookups.loginForRecovery(bean, settings()),
                                        login -> new PooledConnection(clients(), login));
                resources.add(connection.getXAResource());
            }
        } catch (MpregException e) {
            throw ResourceErrors.of(e);
        }
        return resources.toArray(XAResource[]::new);
    }

    /** Returns true only for this adapter: each has its own clients. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }

    /**
     * The parts of a started adapter.
     *
     * @param recovery the connections for recovery, whose end no server tells
     */
    private record Running(
            SharedClients clients,
            CurrentTransaction transaction,
            Activations activations,
            Map<Login, PooledConnection> recovery) {}
}
