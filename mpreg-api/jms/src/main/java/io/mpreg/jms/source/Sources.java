package io.mpreg.jms.source;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.jms.destination.MpregDestination;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.link.ConnectionScope;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The queues that stand for the destinations and subscriptions of one connection.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Sources {

    /** The header that names the client or connection of a publication, for {@code noLocal}. */
    public static final String ORIGIN = "mpreg.jms.origin";

    /** A queue that a send creates would ignore priorities. */
    private static final QueueType CREATED = QueueType.PRIORITY;

    private final ConnectionScope scope;
    private final String clientId;
    private final String origin;
    private final TemporaryDestinations temporaries;

    /**
     * Creates the sources of a connection whose client id is fixed.
     *
     * @param clientId empty for none
     */
    public Sources(ConnectionScope scope, String clientId) {
        String connection = scope.operations().nextId().toString();
        this.scope = scope;
        this.clientId = clientId;
        this.origin = clientId.isEmpty() ? connection : '@' + StoredNames.part(clientId);
        this.temporaries = new TemporaryDestinations(scope, connection);
    }

    /** Returns the value of {@link #ORIGIN} for this connection. */
    public String origin() {
        return origin;
    }

    public TemporaryDestinations temporaries() {
        return temporaries;
    }

    /** Makes a destination ready for a send or a browser. */
    public void prepare(MpregDestination destination) throws InvalidDestinationException {
        String name = destination.nativeName();
        if (destination.isTopic()) {
            temporaries.checkTopic(name);
        } else if (!scope.known().contains(name)) {
            create(name);
        }
    }

    /** Returns the type of the queues that this connection creates, if it does. */
    public Optional<QueueType> createdType() {
        return scope.options().createQueues() ? Optional.of(CREATED) : Optional.empty();
    }

    private void create(String queue) {
        if (!scope.options().createQueues() || TemporaryQueue.isTemporary(queue)) {
            return;
        }
        try {
            QueueClient queues = scope.queues();
            if (queues.info(queue).isEmpty()) {
                queues.create(QueueSpec.builder(queue).type(CREATED).build());
            }
        } catch (MpregException e) {
            // A user may be allowed to send or consume, but not to look or create.
            if (e.code() != ErrorCode.FORBIDDEN) {
                throw e;
            }
        }
        scope.known().add(queue);
    }

    /**
     * Returns the source of a consumer of a queue, or of a subscription that ends with its
     * consumer.
     *
     * @param selector empty for none
     */
    public Source of(MpregDestination from, String selector, boolean noLocal) throws JMSException {
        String name = from.nativeName();
        if (from.isTopic()) {
            return counted(from, new PlainSubscription(scope, interest(from, selector, noLocal)));
        }
        create(name);
        return counted(from, new PlainQueue(scope, name, selector));
    }

    private record PlainQueue(ConnectionScope scope, String name, String selector)
            implements Source {
        @Override
        public PullConsumer<Payload> open() {
            return Source.pull(scope.queues(), scope.consumerOf(name), selector);
        }

        @Override
        public boolean isPlainQueue() {
            return true;
        }
    }

    /** Returns the source of the only consumer of a durable subscription. */
    public Source durable(MpregDestination topic, String name, String selector, boolean noLocal)
            throws JMSException {
        if (clientId.isEmpty()) {
            throw JmsErrors.illegalState(
                    "a durable subscription that is not shared needs a client id; set one on the"
                            + " connection or its factory");
        }
        Interest interest = interest(topic, selector, noLocal);
        return counted(topic, new NamedSubscription(scope, named(true, name), false, interest));
    }

    /** Returns the source of a consumer of a shared subscription. */
    public Source shared(MpregDestination topic, String name, String selector, boolean durable)
            throws JMSException {
        Interest interest = interest(topic, selector, false);
        return counted(topic, new NamedSubscription(scope, named(durable, name), true, interest));
    }

    /**
     * Returns the name under which a bean subscribes: its own, or the former one if it inherits
     * that subscription.
     */
    public String inherit(
            MpregDestination topic, String former, String own, String selector, boolean durable)
            throws JMSException {
        Interest interest = interest(topic, selector, false);
        SubscriptionName heir = named(durable, own);
        if (named(durable, former).passesTo(heir, interest, scope.client())) {
            return former;
        }
        heir.warnOfNamesake(interest, scope.queues());
        return own;
    }

    /** Returns the queue of a shared durable subscription, without a request to the node. */
    public String durableQueue(MpregDestination topic, String name, String selector)
            throws JMSException {
        return named(true, name).queue(true, interest(topic, selector, false));
    }

    /** Deletes a durable subscription. */
    public void unsubscribe(String name) throws JMSException {
        named(true, name).unsubscribe(scope.client());
    }

    private SubscriptionName named(boolean durable, @Nullable String name) throws JMSException {
        if (name == null || name.isEmpty()) {
            throw JmsErrors.invalidDestination("the subscription has no name; give it one");
        }
        return new SubscriptionName(durable, clientId, name);
    }

    private Interest interest(MpregDestination topic, String selector, boolean noLocal)
            throws JMSException {
        return new Interest(
                topic.nativeName(),
                selector,
                noLocal ? origin : "",
                temporaries.proofFor(topic.nativeName()));
    }

    private Source counted(MpregDestination from, Source source) throws JMSException {
        String name = from.nativeName();
        return from.isTemporary() || (!from.isTopic() && TemporaryQueue.isTemporary(name))
                ? temporaries.consume(name, source)
                : source;
    }
}
