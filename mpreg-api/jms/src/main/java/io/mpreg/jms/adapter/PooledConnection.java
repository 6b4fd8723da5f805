package io.mpreg.jms.adapter;

import io.mpreg.jms.connection.ProviderMetaData;
import io.mpreg.jms.link.ConnectionOptions;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.work.BranchResource;
import io.mpreg.jms.work.BranchWork;
import io.mpreg.jms.work.Enlistment;
import jakarta.resource.spi.ConnectionEvent;
import jakarta.resource.spi.ConnectionEventListener;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionMetaData;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.security.auth.Subject;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * A connection in the server's pool: the XA resource of a login, and the branches that it has
 * begun. It does not break, because its client reconnects.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PooledConnection implements ManagedConnection {

    private final Login login;
    private final ConnectionScope scope;
    private final BranchWork branches;
    private final XAResource resource;
    private final OnePhaseTransaction onePhase;
    private final List<ConnectionEventListener> listeners = new CopyOnWriteArrayList<>();
    private volatile @Nullable PrintWriter log;

    PooledConnection(SharedClients clients, Login login) {
        this.login = login;
        this.scope =
                clients.open(
                        login, ConnectionOptions.DEFAULT, SharedClients.User.TRANSACTION_MANAGER);
        this.branches = new BranchWork(scope);
        this.resource = new BranchResource(scope, branches, login.isLocal());
        this.onePhase = new OnePhaseTransaction(resource);
    }

    Login login() {
        return login;
    }

    @Override
    public Object getConnection(
            @Nullable Subject subject, @Nullable ConnectionRequestInfo request) {
        return new Handle(this);
    }

    @Override
    public void associateConnection(Object handle) {
        ((Handle) handle).owner = this;
    }

    @Override
    public XAResource getXAResource() {
        return resource;
    }

    @Override
    public jakarta.resource.spi.LocalTransaction getLocalTransaction() {
        return onePhase;
    }

    /** Does nothing: no handle outlives its allocation. */
    @Override
    public void cleanup() {}

    @Override
    public void destroy() {
        branches.abandon();
        scope.link().close();
    }

    @Override
    public void addConnectionEventListener(ConnectionEventListener listener) {
        listeners.add(listener);
    }

    @Override
    public void removeConnectionEventListener(ConnectionEventListener listener) {
        listeners.remove(listener);
    }

    @Override
    public ManagedConnectionMetaData getMetaData() {
        return new ManagedConnectionMetaData() {
            @Override
            public String getEISProductName() {
                return new ProviderMetaData().getJMSProviderName();
            }

            @Override
            public String getEISProductVersion() {
                return new ProviderMetaData().getProviderVersion();
            }

            @Override
            public int getMaxConnections() {
                return 0;
            }

            @Override
            public String getUserName() {
                return login.isLocal() ? login.identity() : login.user();
            }
        };
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return log;
    }

    @Override
    public void setLogWriter(@Nullable PrintWriter value) {
        log = value;
    }

    /**
     * The result of an allocation.
     *
     * @param branch empty unless the server has enlisted the connection
     */
    record Use(Login login, Optional<Enlistment> branch) {}

    /** The connection as the server hands it out. Only the factory sees one, for a moment. */
    static final class Handle implements AutoCloseable {
        private volatile PooledConnection owner;

        private Handle(PooledConnection owner) {
            this.owner = owner;
        }

        Use use() {
            return new Use(owner.login, owner.branches.enlistment());
        }

        @Override
        public void close() {
            ConnectionEvent event = new ConnectionEvent(owner, ConnectionEvent.CONNECTION_CLOSED);
            event.setConnectionHandle(this);
            owner.listeners.forEach(listener -> listener.connectionClosed(event));
        }
    }
}
