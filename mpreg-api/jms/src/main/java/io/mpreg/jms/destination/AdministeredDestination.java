package io.mpreg.jms.destination;

import java.util.Objects;
import javax.naming.Reference;
import javax.naming.Referenceable;
import javax.naming.StringRefAddr;
import org.jspecify.annotations.Nullable;

/**
 * A destination that a server can configure as a JavaBean and store in JNDI.
 *
 * @since 0.3
 */
public abstract sealed class AdministeredDestination extends MpregDestination
        implements Referenceable permits MpregQueue, MpregTopic {

    static final String NAME = "destinationName";
    static final String JSON = "json";

    private static final long serialVersionUID = 1L;

    private volatile boolean json;

    AdministeredDestination(String name, boolean topic) {
        super(name, topic);
    }

    /** Returns the name. */
    public final String getDestinationName() {
        return name();
    }

    /** Sets the name, by the property that {@code @JMSDestinationDefinition} has for it. */
    public final void setDestinationName(@Nullable String name) {
        rename(name);
    }

    @Override
    public final boolean sendsJson() {
        return json;
    }

    /**
     * Declares that each text message that is sent here is a JSON document. Pages and native
     * consumers then get the document instead of a string, and other text is refused.
     */
    public final void setJson(@Nullable Boolean json) {
        this.json = Objects.requireNonNullElse(json, false);
    }

    /** Returns the property of {@link #setJson}. Servers want no primitive types in a JavaBean. */
    public final Boolean getJson() {
        return json;
    }

    @Override
    public final boolean isTemporary() {
        return false;
    }

    @Override
    public final Reference getReference() {
        Reference reference =
                new Reference(getClass().getName(), DestinationFactory.class.getName(), null);
        reference.add(new StringRefAddr(NAME, name()));
        reference.add(new StringRefAddr(JSON, Boolean.toString(json)));
        return reference;
    }
}
