package io.mpreg.api.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.ListenerNotFoundException;
import javax.management.MBeanServerDelegate;
import javax.management.MBeanServerNotification;
import javax.management.NotificationListener;
import javax.management.RuntimeMBeanException;

/**
 * The client side of the bridge to a node that another class loader of this process has published.
 *
 * <p><b>Threads.</b> Stateless.
 *
 * @since 0.1
 */
public final class Bridge {

    private static final System.Logger LOG = System.getLogger(Bridge.class.getName());

    private Bridge() {}

    /** Returns whether a node is published. */
    public static boolean isThere() {
        return BridgePublication.server().isRegistered(BridgePublication.name());
    }

    /** Returns a description of the class loader of the published node's API classes. */
    public static Optional<String> classLoader() {
        return attribute("ClassLoader").map(String::valueOf);
    }

    /** Returns whether a published node has yet to join its cluster after its start. */
    public static boolean isJoining() {
        return attribute(BridgePublication.JOINING).filter(Boolean.TRUE::equals).isPresent();
    }

    /**
     * Returns the published node's support for startup code; empty without a node, or for one of an
     * earlier release.
     *
     * @since 0.4
     */
    public static Optional<EarlyDeclarer> earlyDeclarer() {
        return attribute(BridgePublication.EARLY_DECLARER)
                .map(functions -> new BridgedDeclarer((List<?>) functions));
    }

    private static Optional<Object> attribute(String name) {
        try {
            return Optional.of(
                    BridgePublication.server().getAttribute(BridgePublication.name(), name));
        } catch (JMException e) {
            LOG.log(System.Logger.Level.DEBUG, "no bridge, or that of an earlier release", e);
            return Optional.empty();
        }
    }

    /**
     * Opens a session; see {@link MpregNode#connect}.
     *
     * @throws io.mpreg.api.MpregUnavailableException if no node is published
     */
    public static Consumer<byte[]> connect(String application, Consumer<byte[]> inbound) {
        return connect(application, Identity.NONE, inbound);
    }

    /** Opens a session that acts as a user; see {@link MpregNode#as}. */
    public static Consumer<byte[]> connect(
            String application, Identity identity, Consumer<byte[]> inbound) {
        return connect(application, identity, Edition.DEFAULT, inbound);
    }

    /**
     * Opens a session for an application of an edition.
     *
     * @since 0.5
     */
    @SuppressWarnings("unchecked") // fixed by the contract of the operation
    public static Consumer<byte[]> connect(
            String application, Identity identity, Edition edition, Consumer<byte[]> inbound) {
        boolean versionless = edition.has(EditionOption.VERSIONLESS_NAME);
        try {
            return (Consumer<byte[]>)
                    BridgePublication.server()
                            .invoke(
                                    BridgePublication.name(),
                                    versionless
                                            ? BridgePublication.CONNECT_VERSIONLESS
                                            : BridgePublication.CONNECT,
                                    identity.isNone()
                                            ? new Object[] {application, inbound}
                                            : new Object[] {
                                                application,
                                                inbound,
                                                identity.user(),
                                                identity.roles().toArray(String[]::new)
                                            },
                                    BridgePublication.signature());
        } catch (InstanceNotFoundException e) {
            throw unavailable("no node has published " + BridgePublication.NAME, e);
        } catch (JMException | RuntimeMBeanException e) {
            if (e.getCause() instanceof NoSuchMethodException) {
                throw versionless ? noVersionlessNames() : noIdentities();
            }
            throw unavailable("the node refuses a session: " + e.getCause(), e);
        }
    }

    /**
     * Runs an action whenever a node is published, on the publishing thread.
     *
     * @return a handle that ends the notifications
     */
    public static AutoCloseable onPublished(Runnable action) {
        NotificationListener listener =
                (notification, handback) -> {
                    if (notification instanceof MBeanServerNotification change
                            && change.getType()
                                    .equals(MBeanServerNotification.REGISTRATION_NOTIFICATION)
                            && change.getMBeanName().equals(BridgePublication.name())) {
                        action.run();
                    }
                };
        try {
            BridgePublication.server()
                    .addNotificationListener(
                            MBeanServerDelegate.DELEGATE_NAME, listener, null, null);
        } catch (InstanceNotFoundException e) {
            throw new IllegalStateException("a platform MBean server without a delegate", e);
        }
        return () -> {
            try {
                BridgePublication.server()
                        .removeNotificationListener(MBeanServerDelegate.DELEGATE_NAME, listener);
            } catch (InstanceNotFoundException | ListenerNotFoundException e) {
                LOG.log(System.Logger.Level.DEBUG, "the listener was already removed", e);
            }
        };
    }

    private static MpregException unavailable(String what, Exception cause) {
        return MpregException.of(ErrorCode.UNAVAILABLE, what, Map.of(), cause);
    }

    private static MpregException noVersionlessNames() {
        return MpregException.of(
                ErrorCode.BAD_CONFIGURATION,
                "the node is too old for "
                        + EditionOption.VERSIONLESS_NAME.key()
                        + "; update mpreg.ear, or set it to false");
    }

    static MpregException noIdentities() {
        return MpregException.of(
                ErrorCode.BAD_CONFIGURATION,
                "the node is too old for applications that act as a user; update mpreg.ear, or"
                        + " remove mpreg.client.identity and mpreg.client.act-as");
    }
}
