package io.mpreg.jms.adapter;

import io.mpreg.api.spi.Advice;
import io.mpreg.jms.connection.MpregConnection;
import io.mpreg.jms.connection.OpenSessions;
import io.mpreg.jms.context.MpregContext;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.link.ConnectionOptions;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.session.MpregSession.Domain;
import io.mpreg.jms.work.Enlistment;
import io.mpreg.jms.work.SessionWork;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.Session;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import jakarta.resource.Referenceable;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionManager;
import java.io.Serializable;
import java.util.Optional;
import javax.naming.Reference;
import org.jspecify.annotations.Nullable;

/**
 * The connection factory that applications get from their server.
 *
 * <p>Its connections are the provider's own, and occupy no place in the server's pool. A pooled
 * connection is allocated only to begin a branch, and to learn the login that the server has for
 * remote nodes.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.3
 */
public final class ServerConnectionFactory
        implements QueueConnectionFactory, TopicConnectionFactory, Referenceable, Serializable {

    private static final long serialVersionUID = 1L;

    private final MpregManagedConnectionFactory managed;
    private final ConnectionManager pool;
    private final Login configured;
    private final ConnectionOptions options;
    private final boolean localTransactions;
    private final boolean transactional;
    private volatile @Nullable Reference reference;

    ServerConnectionFactory(MpregManagedConnectionFactory managed, ConnectionManager pool) {
        Settings settings = managed.inherited();
        this.managed = managed;
        this.pool = pool;
        this.configured = Login.of(settings);
        this.options = settings.options();
        this.localTransactions = settings.flag("localTransactions", false);
        this.transactional = settings.flag("transactional", true);
    }

    Settings settings() {
        return managed.inherited();
    }

    private MpregConnection connect(@Nullable String user, @Nullable String password, Domain domain)
            throws JMSException {
        return JmsErrors.call(
                () -> {
                    boolean named = user != null && !user.isEmpty();
                    Login asked = named ? configured.named(user, password, settings()) : configured;
                    return new MpregConnection(open(asked), domain);
                });
    }

    private OpenSessions open(Login asked) throws JMSException {
        MpregResourceAdapter adapter = managed.adapter();
        Login login = asked.isLocal() ? asked : allocate(asked).login();
        ConnectionScope scope =
                adapter.clients().open(login, options, SharedClients.User.APPLICATION);
        try {
            scope.client();
            adapter.activations().catchUp();
        } catch (RuntimeException e) {
            scope.link().close();
            throw e;
        }
        CurrentTransaction transaction = adapter.transaction();
        ServerWork.Branches branches =
                () -> transactional ? join(transaction, scope, asked, login) : Optional.empty();
        return OpenSessions.managed(
                scope,
                (same, mode) ->
                        new ServerWork(SessionWork.of(same, granted(mode)), transaction, branches));
    }

    /** Returns the mode that a new session has outside transactions. */
    private int granted(int mode) throws JMSException {
        // Within a transaction the specification has every mode ignored, even a wrong one.
        if (transactional && managed.adapter().transaction().exists()) {
            return Session.AUTO_ACKNOWLEDGE;
        }
        SessionWork.checkMode(mode);
        return localTransactions || mode == Session.DUPS_OK_ACKNOWLEDGE
                ? mode
                : Session.AUTO_ACKNOWLEDGE;
    }

    private Optional<Enlistment> join(
            CurrentTransaction transaction, ConnectionScope scope, Login asked, Login login)
            throws JMSException {
        transaction.checkOpen();
        // Only a connection that does not come back enlisted tells of a factory without
        // transactions.
        Optional<Enlistment> branch = transaction.branch(login);
        if (branch.isPresent() && (managed.enlists || transaction.isDoomed())) {
            return branch;
        }
        JmsErrors.run(scope::client);
        Optional<Enlistment> begun = allocate(asked).branch();
        transaction.checkOpen();
        if (begun.isEmpty()) {
            if (transaction.isDoomed()) {
                throw JmsErrors.illegalState(
                        "the transaction is marked for rollback; begin another");
            }
            return begun;
        }
        managed.enlists = true;
        if (branch.isEmpty()) {
            transaction.remember(login, begun.get());
        }
        return branch.or(() -> begun);
    }

    /* The server keeps an enlisted connection until the end of its transaction. */
    private PooledConnection.Use allocate(Login asked) throws JMSException {
        try (PooledConnection.Handle handle =
                (PooledConnection.Handle) pool.allocateConnection(managed, asked)) {
            return handle.use();
        } catch (ResourceException e) {
            throw ResourceErrors.refusal("the server has given no connection from its pool", e);
        }
    }

    @Override
    public Connection createConnection() throws JMSException {
        return connect(null, null, Domain.BOTH);
    }

    @Override
    public Connection createConnection(@Nullable String user, @Nullable String password)
            throws JMSException {
        return connect(user, password, Domain.BOTH);
    }

    @Override
    public QueueConnection createQueueConnection() throws JMSException {
        return connect(null, null, Domain.QUEUES);
    }

    @Override
    public QueueConnection createQueueConnection(@Nullable String user, @Nullable String password)
            throws JMSException {
        return connect(user, password, Domain.QUEUES);
    }

    @Override
    public TopicConnection createTopicConnection() throws JMSException {
        return connect(null, null, Domain.TOPICS);
    }

    @Override
    public TopicConnection createTopicConnection(@Nullable String user, @Nullable String password)
            throws JMSException {
        return connect(user, password, Domain.TOPICS);
    }

    @Override
    public JMSContext createContext() {
        return createContext(null, null, JMSContext.AUTO_ACKNOWLEDGE);
    }

    @Override
    public JMSContext createContext(int mode) {
        return createContext(null, null, mode);
    }

    @Override
    public JMSContext createContext(@Nullable String user, @Nullable String password) {
        return createContext(user, password, JMSContext.AUTO_ACKNOWLEDGE);
    }

    @Override
    public JMSContext createContext(@Nullable String user, @Nullable String password, int mode) {
        return JmsErrors.callUnchecked(
                () -> {
                    int own = granted(mode);
                    return new MpregContext(connect(user, password, Domain.BOTH), own) {
                        @Override
                        public JMSContext createContext(int other) {
                            // A refusal would break applications that ran on 0.3.0.
                            Advice.warn(
                                    "Jakarta Messaging forbids JMSContext.createContext in a server, and other providers refuse it; use the factory");
                            return super.createContext(other);
                        }
                    };
                });
    }

    @Override
    public @Nullable Reference getReference() {
        return reference;
    }

    @Override
    public void setReference(Reference value) {
        reference = value;
    }
}
