package io.mpreg.jms.adapter;

import java.io.Serializable;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The properties that the adapter, its factories and its activations have in common. All are text,
 * and an empty one is not set.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.3
 */
public abstract class AdapterProperties implements Serializable {

    private static final long serialVersionUID = 1L;

    private final ConcurrentHashMap<String, String> values = new ConcurrentHashMap<>();

    AdapterProperties() {}

    final @Nullable String own(String name) {
        return values.get(name);
    }

    final void set(String name, @Nullable String value) {
        if (value == null || value.isBlank()) {
            values.remove(name);
        } else {
            values.put(name, name.equals("password") ? value : value.strip());
        }
    }

    /** Returns the present values. */
    final Settings settings() {
        return new Settings(values);
    }

    public final @Nullable String getUrl() {
        return own("url");
    }

    /**
     * Sets the URLs of remote nodes, separated by commas. Without, it is the node of this server.
     */
    public final void setUrl(@Nullable String value) {
        set("url", value);
    }

    public final @Nullable String getUserName() {
        return own("userName");
    }

    /** Sets the user who logs in at the URLs. */
    public final void setUserName(@Nullable String value) {
        set("userName", value);
    }

    public final @Nullable String getPassword() {
        return own("password");
    }

    /** Sets that user's password. */
    public final void setPassword(@Nullable String value) {
        set("password", value);
    }

    public final @Nullable String getApplication() {
        return own("application");
    }

    /** Sets the name by which rules and the monitor know the client; by default {@code jms}. */
    public final void setApplication(@Nullable String value) {
        set("application", value);
    }

    public final @Nullable String getIdentity() {
        return own("identity");
    }

    /** Sets the user as whom the client of the node of this server acts. */
    public final void setIdentity(@Nullable String value) {
        set("identity", value);
    }

    public final @Nullable String getRoles() {
        return own("roles");
    }

    /** Sets that user's roles, separated by commas. */
    public final void setRoles(@Nullable String value) {
        set("roles", value);
    }

    public final @Nullable String getIgnoreLogins() {
        return own("ignoreLogins");
    }

    /** Sets whether a user name without a URL is ignored instead of refused; by default not. */
    public final void setIgnoreLogins(@Nullable String value) {
        set("ignoreLogins", value);
    }

    public final @Nullable String getObjectFilter() {
        return own("objectFilter");
    }

    /**
     * Sets the further classes that an {@code ObjectMessage} may have, as for {@code
     * jdk.serialFilter}.
     */
    public final void setObjectFilter(@Nullable String value) {
        set("objectFilter", value);
    }

    public final @Nullable String getCreateQueues() {
        return own("createQueues");
    }

    /** Sets whether a missing queue is created on its first use, as by default. */
    public final void setCreateQueues(@Nullable String value) {
        set("createQueues", value);
    }

    public final @Nullable String getUser() {
        return own("userName");
    }

    /** Sets {@link #setUserName userName}, by WildFly's name for it. */
    public final void setUser(@Nullable String value) {
        if (value != null && !value.isBlank()) {
            set("userName", value);
        }
    }
}
