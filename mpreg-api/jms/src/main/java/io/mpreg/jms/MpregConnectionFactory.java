package io.mpreg.jms;

import io.mpreg.api.MpregClient;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.RemoteOptions;
import io.mpreg.jms.connection.MpregConnection;
import io.mpreg.jms.connection.MpregXaConnection;
import io.mpreg.jms.connection.OpenSessions;
import io.mpreg.jms.context.MpregContext;
import io.mpreg.jms.context.MpregXaContext;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.link.ConnectionOptions;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.link.ConnectionThreads;
import io.mpreg.jms.link.NodeLink;
import io.mpreg.jms.message.ObjectFilter;
import io.mpreg.jms.session.MpregSession.Domain;
import io.mpreg.jms.work.SessionWork;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import jakarta.jms.XAConnection;
import jakarta.jms.XAJMSContext;
import jakarta.jms.XAQueueConnection;
import jakarta.jms.XAQueueConnectionFactory;
import jakarta.jms.XATopicConnection;
import jakarta.jms.XATopicConnectionFactory;
import java.io.Serializable;
import javax.naming.Reference;
import javax.naming.Referenceable;
import org.jspecify.annotations.Nullable;

/**
 * The connection factory of MPREG, for the classic, the simplified and the XA interfaces.
 *
 * <pre>{@code
 * ConnectionFactory factory = new MpregConnectionFactory("ws://localhost:9080/mpreg/ws");
 * try (JMSContext context = factory.createContext()) {
 *     context.createProducer().send(context.createQueue("orders"), "17 chairs");
 * }
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable. It can be serialized, with its password, if it has URLs as text or
 * uses the node of this JVM, and has no {@link #threads}.
 *
 * <p><b>Transactions.</b> A session joins no JTA transaction by itself; a transaction manager
 * enlists the resource of an XA session.
 *
 * <p><b>Failure.</b> A connection is created only when its node has accepted it. The error code of
 * each exception is one of MPREG's.
 *
 * @since 0.3
 */
public final class MpregConnectionFactory
        implements QueueConnectionFactory,
                TopicConnectionFactory,
                XAQueueConnectionFactory,
                XATopicConnectionFactory,
                Referenceable,
                Serializable {

    private static final long serialVersionUID = 1L;

    private final NodeAddress address;
    private final ConnectionOptions options;
    private final @Nullable String user;
    private final @Nullable String password;

    @SuppressWarnings("serial") // a factory with threads must not lose them silently
    private final @Nullable ClientThreads threads;

    /** Creates a factory for the node of this JVM, which knows it as the application "jms". */
    public MpregConnectionFactory() {
        this(new NodeAddress.Local());
    }

    /**
     * Creates a factory whose connections each have their own connection to a node.
     *
     * @param urls the {@linkplain RemoteOptions#urls URLs} of nodes, separated by commas
     * @throws io.mpreg.api.MpregRequestException for a wrong URL
     */
    public MpregConnectionFactory(String urls) {
        this(new NodeAddress.Urls(urls));
    }

    /** Creates a factory for remote nodes, with options such as TLS, a token or timeouts. */
    public MpregConnectionFactory(RemoteOptions remote) {
        this(new NodeAddress.Remote(remote));
    }

    /** Creates a factory whose connections share a client, and do not close it. */
    public MpregConnectionFactory(MpregClient client) {
        this(new NodeAddress.Given(client));
    }

    /** Creates a factory that gets the client of each connection from the application. */
    public MpregConnectionFactory(ClientSource clients) {
        this(new NodeAddress.Supplied(clients));
    }

    private MpregConnectionFactory(NodeAddress address) {
        this(address, ConnectionOptions.DEFAULT, null, null, null);
    }

    private MpregConnectionFactory(
            NodeAddress address,
            ConnectionOptions options,
            @Nullable String user,
            @Nullable String password,
            @Nullable ClientThreads threads) {
        this.address = address;
        this.options = options;
        this.user = user;
        this.password = password;
        this.threads = threads;
    }

    /** Returns a copy with the user of the connections that name none. */
    public MpregConnectionFactory user(String name, String secret) {
        return new MpregConnectionFactory(address, options, name, secret, threads);
    }

    /** Returns a copy whose connection has this client id, so that only one can be open. */
    public MpregConnectionFactory clientId(String id) {
        return with(options.clientId(id));
    }

    /**
     * Returns a copy with another limit of the messages that a consumer with a listener has, the
     * one in the listener included; by default 32. With 1 it takes none in advance.
     */
    public MpregConnectionFactory prefetch(int messages) {
        return with(options.prefetch(messages));
    }

    /** Returns a copy that creates missing queues on their first use, as by default, or not. */
    public MpregConnectionFactory createQueues(boolean value) {
        return with(options.createQueues(value));
    }

    /**
     * Returns a copy that deserializes further classes in an {@code ObjectMessage}.
     *
     * @param patterns as for {@code jdk.serialFilter}, such as {@code com.example.orders.*}
     */
    public MpregConnectionFactory objectFilter(String patterns) {
        return with(options.objectFilter(ObjectFilter.of(patterns)));
    }

    /**
     * Returns a copy that starts no threads, and never closes the given ones. Their executor must
     * have more threads than there are listeners that run at a time.
     */
    public MpregConnectionFactory threads(ClientThreads given) {
        return new MpregConnectionFactory(address, options, user, password, given);
    }

    private MpregConnectionFactory with(ConnectionOptions changed) {
        return new MpregConnectionFactory(address, changed, user, password, threads);
    }

    private OpenSessions connect(@Nullable String name, @Nullable String secret)
            throws JMSException {
        ConnectionThreads used =
                threads == null ? ConnectionThreads.own() : ConnectionThreads.of(threads);
        boolean named = name != null && !name.isEmpty();
        NodeLink link;
        try {
            link = address.open(named ? name : user, named ? secret : password, used);
        } catch (RuntimeException e) {
            used.close();
            throw JmsErrors.of(e);
        }
        return JmsErrors.call(() -> OpenSessions.on(ConnectionScope.of(link, used, options)));
    }

    @Override
    public Connection createConnection() throws JMSException {
        return createConnection(null, null);
    }

    @Override
    public Connection createConnection(@Nullable String name, @Nullable String secret)
            throws JMSException {
        return new MpregConnection(connect(name, secret), Domain.BOTH);
    }

    @Override
    public QueueConnection createQueueConnection() throws JMSException {
        return createQueueConnection(null, null);
    }

    @Override
    public QueueConnection createQueueConnection(@Nullable String name, @Nullable String secret)
            throws JMSException {
        return new MpregConnection(connect(name, secret), Domain.QUEUES);
    }

    @Override
    public TopicConnection createTopicConnection() throws JMSException {
        return createTopicConnection(null, null);
    }

    @Override
    public TopicConnection createTopicConnection(@Nullable String name, @Nullable String secret)
            throws JMSException {
        return new MpregConnection(connect(name, secret), Domain.TOPICS);
    }

    @Override
    public XAConnection createXAConnection() throws JMSException {
        return createXAConnection(null, null);
    }

    @Override
    public XAConnection createXAConnection(@Nullable String name, @Nullable String secret)
            throws JMSException {
        return new MpregXaConnection(connect(name, secret), Domain.BOTH);
    }

    @Override
    public XAQueueConnection createXAQueueConnection() throws JMSException {
        return createXAQueueConnection(null, null);
    }

    @Override
    public XAQueueConnection createXAQueueConnection(@Nullable String name, @Nullable String secret)
            throws JMSException {
        return new MpregXaConnection(connect(name, secret), Domain.QUEUES);
    }

    @Override
    public XATopicConnection createXATopicConnection() throws JMSException {
        return createXATopicConnection(null, null);
    }

    @Override
    public XATopicConnection createXATopicConnection(@Nullable String name, @Nullable String secret)
            throws JMSException {
        return new MpregXaConnection(connect(name, secret), Domain.TOPICS);
    }

    @Override
    public JMSContext createContext() {
        return createContext(JMSContext.AUTO_ACKNOWLEDGE);
    }

    @Override
    public JMSContext createContext(int mode) {
        return createContext(null, null, mode);
    }

    @Override
    public JMSContext createContext(@Nullable String name, @Nullable String secret) {
        return createContext(name, secret, JMSContext.AUTO_ACKNOWLEDGE);
    }

    @Override
    public JMSContext createContext(@Nullable String name, @Nullable String secret, int mode) {
        JmsErrors.runUnchecked(() -> SessionWork.checkMode(mode));
        OpenSessions sessions = JmsErrors.callUnchecked(() -> connect(name, secret));
        return new MpregContext(new MpregConnection(sessions, Domain.BOTH), mode);
    }

    @Override
    public XAJMSContext createXAContext() {
        return createXAContext(null, null);
    }

    @Override
    public XAJMSContext createXAContext(@Nullable String name, @Nullable String secret) {
        OpenSessions sessions = JmsErrors.callUnchecked(() -> connect(name, secret));
        return new MpregXaContext(new MpregXaConnection(sessions, Domain.BOTH));
    }

    /** Returns a reference that JNDI can store if this factory can be serialized. */
    @Override
    public Reference getReference() {
        return new Reference(
                getClass().getName(),
                new FactoryReferences.Address(this),
                FactoryReferences.class.getName(),
                null);
    }
}
