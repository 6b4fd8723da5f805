package io.mpreg.jms.adapter;

import io.mpreg.api.MpregException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.ResourceAdapter;
import org.jspecify.annotations.Nullable;

/**
 * The activation properties of a message-driven bean.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.3
 */
public final class MpregActivationSpec extends AdapterProperties implements ActivationSpec {

    private static final long serialVersionUID = 1L;

    private transient volatile @Nullable ResourceAdapter adapter;

    /** Creates one without properties. */
    public MpregActivationSpec() {}

    @Override
    public void validate() throws InvalidPropertyException {
        try {
            BeanSettings.of(settings());
        } catch (MpregException e) {
            throw ResourceErrors.invalid(e);
        }
    }

    @Override
    public @Nullable ResourceAdapter getResourceAdapter() {
        return adapter;
    }

    @Override
    public void setResourceAdapter(ResourceAdapter value) {
        adapter = value;
    }

    public final @Nullable String getDestinationLookup() {
        return own("destinationLookup");
    }

    /** Sets the JNDI name of the queue or topic. */
    public final void setDestinationLookup(@Nullable String value) {
        set("destinationLookup", value);
    }

    public final @Nullable String getDestination() {
        return own("destination");
    }

    /** Sets the queue or topic: its JNDI name, or else its own name. */
    public final void setDestination(@Nullable String value) {
        set("destination", value);
    }

    public final @Nullable String getDestinationType() {
        return own("destinationType");
    }

    /** Sets {@code jakarta.jms.Queue} or {@code jakarta.jms.Topic}. */
    public final void setDestinationType(@Nullable String value) {
        set("destinationType", value);
    }

    public final @Nullable String getConnectionFactoryLookup() {
        return own("connectionFactoryLookup");
    }

    /** Sets the JNDI name of a factory of this adapter, whose properties the bean inherits. */
    public final void setConnectionFactoryLookup(@Nullable String value) {
        set("connectionFactoryLookup", value);
    }

    public final @Nullable String getMessageSelector() {
        return own("messageSelector");
    }

    /** Sets the selector. */
    public final void setMessageSelector(@Nullable String value) {
        set("messageSelector", value);
    }

    public final @Nullable String getAcknowledgeMode() {
        return own("acknowledgeMode");
    }

    /**
     * Sets {@code Auto-acknowledge} or {@code Dups-ok-acknowledge}, for a bean without a
     * transaction.
     */
    public final void setAcknowledgeMode(@Nullable String value) {
        set("acknowledgeMode", value);
    }

    public final @Nullable String getSubscriptionDurability() {
        return own("subscriptionDurability");
    }

    /** Sets {@code Durable} or {@code NonDurable}. */
    public final void setSubscriptionDurability(@Nullable String value) {
        set("subscriptionDurability", value);
    }

    public final @Nullable String getSubscriptionName() {
        return own("subscriptionName");
    }

    /** Sets the name of the subscription; by default that of the bean's class. */
    public final void setSubscriptionName(@Nullable String value) {
        set("subscriptionName", value);
    }

    public final @Nullable String getClientId() {
        return own("clientId");
    }

    /** Sets the client id, which is a part of the subscription's name. */
    public final void setClientId(@Nullable String value) {
        set("clientId", value);
    }

    public final @Nullable String getShareSubscriptions() {
        return own("shareSubscriptions");
    }

    /**
     * Sets whether the servers of a cluster share a non-durable subscription; by default each has
     * its own.
     */
    public final void setShareSubscriptions(@Nullable String value) {
        set("shareSubscriptions", value);
    }

    public final @Nullable String getMaxConcurrency() {
        return own("maxConcurrency");
    }

    /** Sets the most calls of the bean at a time, in this server; by default 15. */
    public final void setMaxConcurrency(@Nullable String value) {
        set("maxConcurrency", value);
    }

    public final @Nullable String getPrefetch() {
        return own("prefetch");
    }

    /** Sets one more than the number of messages that may wait for a free bean; by default 32. */
    public final void setPrefetch(@Nullable String value) {
        set("prefetch", value);
    }

    public final @Nullable String getMaxSession() {
        return own("maxConcurrency");
    }

    /** Sets {@link #setMaxConcurrency maxConcurrency}, by Artemis' name for it. */
    public final void setMaxSession(@Nullable String value) {
        if (value != null && !value.isBlank()) {
            set("maxConcurrency", value);
        }
    }

    public final @Nullable String getMaxSessions() {
        return getMaxSession();
    }

    /** Sets {@link #setMaxConcurrency maxConcurrency}, by ActiveMQ's name for it. */
    public final void setMaxSessions(@Nullable String value) {
        setMaxSession(value);
    }

    public final @Nullable String getClientID() {
        return own("clientId");
    }

    /** Sets {@link #setClientId clientId}, by Artemis' spelling. */
    public final void setClientID(@Nullable String value) {
        if (value != null && !value.isBlank()) {
            set("clientId", value);
        }
    }
}
