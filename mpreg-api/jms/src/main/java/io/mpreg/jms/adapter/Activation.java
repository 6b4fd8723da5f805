package io.mpreg.jms.adapter;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.spi.MessageDrivenBeans;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.api.spi.StartingApplications;
import io.mpreg.api.spi.StartupHold;
import io.mpreg.client.Receiver;
import io.mpreg.client.Receivers;
import io.mpreg.jms.destination.Destinations;
import io.mpreg.jms.destination.MpregDestination;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.feed.ListenerPool;
import io.mpreg.jms.link.ApplicationEdition;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.source.Source;
import io.mpreg.jms.source.Sources;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries to one message-driven bean, from its activation until its deactivation. The node
 * may come later than the bean, so the consumer is opened again and again until that succeeds. No
 * thread of the server does that: a node may wait for its cluster, which WildFly lets in only after
 * its start.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Activation {

    private static final System.Logger LOG = System.getLogger(Activation.class.getName());
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final BeanName place;
    private final String name;
    private final Settings settings;
    private final BeanSettings kind;
    private final MpregDestination destination;
    private final String nativeName;
    private final ConnectionScope scope;
    private final BeanEndpoint.Bean bean;
    private final StartupHold hold;
    private final Receivers receivers = new Receivers();
    private final CompletableFuture<Void> answered = new CompletableFuture<>();

    // Guarded by this.
    private @Nullable ListenerPool pool;
    private CompletableFuture<Optional<JMSException>> attempt =
            CompletableFuture.completedFuture(Optional.empty());
    private String failure = "";
    private boolean retrying;
    private boolean closed;

    /** Resolves the bean's properties, on the thread of the activation. */
    Activation(
            MessageEndpointFactory endpoints,
            Settings settings,
            SharedClients clients,
            CurrentTransaction transaction)
            throws JMSException, NoSuchMethodException {
        this.place = BeanName.of(endpoints);
        this.name = place.type();
        this.settings = settings;
        this.kind = BeanSettings.of(settings);
        this.destination = BeanLookups.destination(settings, kind);
        this.nativeName = destination.nativeName();
        Method onMessage = MessageListener.class.getMethod("onMessage", Message.class);
        boolean transacted = endpoints.isDeliveryTransacted(onMessage);
        Login login = Login.of(settings);
        if (login.isLocal() && !settings.text("messageSelector").isEmpty()) {
            NodeRegistry.current()
                    .ifPresent(
                            node ->
                                    node.checkSelector(
                                            "messageSelector", settings.text("messageSelector")));
        }
        Class<?> type = endpoints.getEndpointClass();
        this.hold =
                type == null
                        ? StartupHold.NONE
                        : StartingApplications.hold(type, Destinations.holdAddress(destination));
        Edition edition =
                type == null
                        ? ApplicationEdition.current()
                        : ApplicationEdition.of(type.getClassLoader());
        // Several calls run at a time, so the queue must keep the order within a group.
        this.scope =
                clients.open(login, settings.options().keepGroups(false), SharedClients.User.BEAN)
                        .inEdition(edition);
        Receiver receiver =
                receivers.add(Receiver.Kind.MESSAGE_DRIVEN_BEAN, name + ".onMessage(Message)");
        this.bean =
                new BeanEndpoint.Bean(
                        endpoints,
                        onMessage,
                        transacted,
                        kind.mode(),
                        login,
                        scope,
                        transaction,
                        receiver,
                        BeanFailures.of(
                                type, receiver, edition, scope.threads().forClient()::millis));
        receivers.start(
                place.application().isEmpty() ? login.application() : place.application(),
                scope.threads().forClient(),
                this::clientForReport);
    }

    /** Describes it for its application. */
    MessageDrivenBeans.Activated asActivated(Class<?> type, Runnable open) {
        return new MessageDrivenBeans.Activated(
                type, nativeName, destination.isTopic(), open, answered);
    }

    /** Returns its part of its application's declaration; empty if that makes none. */
    Optional<DeclaredBeans.Part> declaration() {
        Edition edition = scope.edition().get();
        if (!edition.has(EditionOption.DECLARED_RECEIVERS) || place.application().isEmpty()) {
            return Optional.empty();
        }
        String application = place.application();
        try {
            return Optional.of(
                    new DeclaredBeans.Part(
                            application,
                            edition.application(application),
                            bean.login(),
                            durableQueues()));
        } catch (JMSException wrongName) {
            // The attempt to open its consumer reports that.
            return Optional.empty();
        }
    }

    /* A plain queue is left out: as the orphan of an inactive bean, it would drop direct sends. */
    private List<String> durableQueues() throws JMSException {
        if (!destination.isTopic() || !kind.durable() || destination.isTemporary()) {
            return List.of();
        }
        Sources sources = new Sources(scope, settings.text("clientId"));
        String selector = settings.text("messageSelector");
        // Only the node can tell whether the bean has inherited the subscription of its class.
        return hasDefaultSubscription()
                ? List.of(
                        sources.durableQueue(destination, name, selector),
                        sources.durableQueue(destination, place.subscription(), selector))
                : List.of(
                        sources.durableQueue(
                                destination, settings.text("subscriptionName"), selector));
    }

    /**
     * Returns whether both would take the same default subscription, although they are two beans.
     */
    boolean collidesWith(Activation other) {
        return place.equals(other.place)
                && !(kind.shared() && other.kind.shared())
                && hasDefaultSubscription()
                && other.hasDefaultSubscription()
                && settings.text("clientId").equals(other.settings.text("clientId"))
                && bean.login().equals(other.bean.login());
    }

    private boolean hasNamedSubscription() {
        return destination.isTopic() && (kind.durable() || kind.shared());
    }

    private boolean hasDefaultSubscription() {
        return hasNamedSubscription() && settings.text("subscriptionName").isEmpty();
    }

    /** Brings the state of the consumer up to date, and returns the client if its node is there. */
    private Optional<MpregClient> clientForReport() {
        synchronized (this) {
            if (pool != null) {
                pool.trouble()
                        .ifPresentOrElse(
                                why ->
                                        bean.receiver()
                                                .waiting(why.code().id() + " " + why.getMessage()),
                                bean.receiver()::registered);
            }
        }
        try {
            return Optional.of(scope.client());
        } catch (MpregException noNode) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether it would miss the publications of this server while its consumer is not open.
     */
    boolean subscribesHere() {
        return destination.isTopic() && bean.login().isLocal();
    }

    /**
     * Returns whether a failure would be the same later. A queue or a permission may still come.
     */
    static boolean isFinal(JMSException failure) {
        return failure instanceof InvalidSelectorException
                || ErrorCode.BAD_REQUEST.id().equals(failure.getErrorCode());
    }

    /**
     * Begins to open the consumer, unless that is under way.
     *
     * @return completes with the failure, if there is one; further attempts follow it
     */
    synchronized CompletableFuture<Optional<JMSException>> open() {
        if (attempt.isDone() && !closed) {
            CompletableFuture<Optional<JMSException>> next = new CompletableFuture<>();
            ListenerPool known = pool;
            attempt = next;
            scope.threads()
                    .execute(
                            () -> next.complete(tryToOpen(known)),
                            () -> next.complete(Optional.empty()));
        }
        return attempt;
    }

    private Optional<JMSException> tryToOpen(@Nullable ListenerPool known) {
        try {
            if (known != null) {
                known.reopen();
                return Optional.empty();
            }
            ListenerPool made =
                    ListenerPool.open(
                            scope,
                            source(),
                            destination,
                            kind.concurrency(),
                            hold,
                            () -> new BeanEndpoint(bean));
            if (!keep(made)) {
                made.close();
            }
            answered.complete(null);
            return Optional.empty();
        } catch (JMSException | RuntimeException e) {
            JMSException why = JmsErrors.of(e);
            if (!(why.getCause() instanceof MpregUnavailableException
                    || why.getCause() instanceof MpregTimeoutException)) {
                answered.complete(null);
            }
            retryLater(why);
            return Optional.of(why);
        }
    }

    private synchronized boolean keep(ListenerPool made) {
        if (!closed) {
            pool = made;
            bean.receiver().registered();
            if (!failure.isEmpty()) {
                LOG.log(System.Logger.Level.INFO, "the bean {0} now gets its messages", name);
            }
        }
        return !closed;
    }

    /* The beans of a cluster are one bean: they share a durable subscription, whatever its kind. */
    private Source source() throws JMSException {
        Sources sources = new Sources(scope, settings.text("clientId"));
        String selector = settings.text("messageSelector");
        if (!hasNamedSubscription()) {
            return sources.of(destination, selector, false);
        }
        String subscription = settings.text("subscriptionName");
        return sources.shared(
                destination,
                subscription.isEmpty()
                        ? sources.inherit(
                                destination, name, place.subscription(), selector, kind.durable())
                        : subscription,
                selector,
                kind.durable());
    }

    private synchronized void retryLater(JMSException why) {
        if (closed) {
            return;
        }
        bean.receiver().waiting(String.valueOf(why.getMessage()));
        if (!String.valueOf(why.getErrorCode()).equals(failure)) {
            failure = String.valueOf(why.getErrorCode());
            boolean awaitsNode = bean.login().isLocal() && NodeRegistry.current().isEmpty();
            LOG.log(
                    awaitsNode
                            ? System.Logger.Level.INFO
                            : isFinal(why)
                                    ? System.Logger.Level.ERROR
                                    : System.Logger.Level.WARNING,
                    "the bean {0} gets no messages yet: {1}",
                    name,
                    why.getMessage());
        }
        if (!retrying) {
            retrying = true;
            scope.threads().after(RETRY, this::retry);
        }
    }

    private synchronized void retry() {
        retrying = false;
        if (pool == null) {
            // An attempt that is under way may have failed already, and left its retry to this one.
            attempt.thenRun(this::open);
        }
    }

    /** Ends the deliveries, and waits for the calls that have begun. */
    void close() {
        ListenerPool last;
        synchronized (this) {
            closed = true;
            last = pool;
            pool = null;
        }
        answered.complete(null);
        scope.reports().close();
        receivers.close();
        try {
            if (last != null) {
                last.close();
            }
        } finally {
            scope.link().close();
            scope.threads().close();
        }
    }
}
