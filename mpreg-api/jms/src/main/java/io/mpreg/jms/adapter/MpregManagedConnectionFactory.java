package io.mpreg.jms.adapter;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import jakarta.resource.NotSupportedException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionManager;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.ResourceAdapterAssociation;
import jakarta.resource.spi.security.PasswordCredential;
import java.io.PrintWriter;
import java.util.Set;
import javax.security.auth.Subject;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a connection factory, and the maker of the connections in its pool.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.3
 */
public class MpregManagedConnectionFactory extends AdapterProperties
        implements ManagedConnectionFactory, ResourceAdapterAssociation {

    private static final long serialVersionUID = 1L;

    private transient volatile @Nullable MpregResourceAdapter adapter;
    private transient volatile @Nullable PrintWriter log;

    /** Whether the server was seen to enlist these connections, which its configuration decides. */
    transient volatile boolean enlists;

    /** Creates one without properties. */
    public MpregManagedConnectionFactory() {}

    public final @Nullable String getClientId() {
        return own("clientId");
    }

    /** Sets the client id that all its connections have. */
    public final void setClientId(@Nullable String value) {
        set("clientId", value);
    }

    public final @Nullable String getLocalTransactions() {
        return own("localTransactions");
    }

    /**
     * Sets whether a session outside JTA may be transacted or acknowledged by the client. By
     * default it is automatic instead, as the specification recommends.
     */
    public final void setLocalTransactions(@Nullable String value) {
        set("localTransactions", value);
    }

    public final @Nullable String getTransactional() {
        return own("transactional");
    }

    /** Sets whether its sessions join JTA transactions, as by default. */
    public final void setTransactional(@Nullable String value) {
        set("transactional", value);
    }

    final MpregResourceAdapter adapter() {
        MpregResourceAdapter known = adapter;
        if (known == null) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the connection factory has no resource adapter; look it up in the server again");
        }
        return known;
    }

    /** Returns its properties, and the adapter's for those that it does not set. */
    final Settings inherited() {
        return settings().over(adapter().settings());
    }

    @Override
    public final Object createConnectionFactory(ConnectionManager pool) throws ResourceException {
        try {
            return new ServerConnectionFactory(this, pool);
        } catch (MpregException e) {
            throw ResourceErrors.invalid(e);
        }
    }

    @Override
    public final Object createConnectionFactory() throws ResourceException {
        throw new NotSupportedException(
                "the adapter needs an application server; elsewhere use io.mpreg.jms.MpregConnectionFactory");
    }

    @Override
    public final ManagedConnection createManagedConnection(
            @Nullable Subject subject, @Nullable ConnectionRequestInfo request)
            throws ResourceException {
        try {
            return new PooledConnection(adapter().clients(), login(subject, request));
        } catch (MpregException e) {
            throw ResourceErrors.of(e);
        }
    }

    @Override
    @SuppressWarnings("rawtypes") // as the interface has it
    public final @Nullable ManagedConnection matchManagedConnections(
            Set candidates, @Nullable Subject subject, @Nullable ConnectionRequestInfo request) {
        Login login = login(subject, request);
        for (Object candidate : candidates) {
            if (candidate instanceof PooledConnection pooled && pooled.login().equals(login)) {
                return pooled;
            }
        }
        return null;
    }

    /* The node of this server has no logins, yet WildFly recovers only with some credentials. */
    private Login login(@Nullable Subject subject, @Nullable ConnectionRequestInfo request) {
        Login login = request instanceof Login asked ? asked : Login.of(inherited());
        if (subject != null && !login.isLocal()) {
            for (PasswordCredential given :
                    subject.getPrivateCredentials(PasswordCredential.class)) {
                return login.as(given.getUserName(), new String(given.getPassword()));
            }
        }
        return login;
    }

    @Override
    public final @Nullable ResourceAdapter getResourceAdapter() {
        return adapter;
    }

    @Override
    public final void setResourceAdapter(ResourceAdapter value) {
        adapter = (MpregResourceAdapter) value;
    }

    @Override
    public final @Nullable PrintWriter getLogWriter() {
        return log;
    }

    @Override
    public final void setLogWriter(@Nullable PrintWriter value) {
        log = value;
    }

    /** Returns true only for this factory: each has a pool of its own. */
    @Override
    public final boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public final int hashCode() {
        return System.identityHashCode(this);
    }
}
