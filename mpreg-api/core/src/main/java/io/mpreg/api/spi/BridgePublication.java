package io.mpreg.api.spi;

import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.management.InstanceAlreadyExistsException;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/**
 * The node side of the bridge, for applications in the same process that have their own copy of the
 * API classes. It is an MBean whose operation {@code connect(String, Consumer)} uses JDK types
 * only.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Failure.</b> A process has one bridge; a second node is not published and a warning says
 * so.
 *
 * @since 0.1
 */
public final class BridgePublication implements AutoCloseable {

    /** The object name of the MBean. */
    public static final String NAME = "io.mpreg:type=Bridge";

    /** The operation that opens a session. */
    public static final String CONNECT = "connect";

    /**
     * The same for an application that succeeds its other versions; the description does not list
     * it.
     */
    static final String CONNECT_VERSIONLESS = "connectVersionless";

    /** An attribute for clients, which the description of the bean does not list. */
    static final String JOINING = "Joining";

    /** Another such attribute, with the functions of a {@link BridgedDeclarer}. */
    static final String EARLY_DECLARER = "EarlyDeclarer";

    private static final System.Logger LOG = System.getLogger(BridgePublication.class.getName());

    private final AtomicBoolean published = new AtomicBoolean();

    private BridgePublication() {}

    /** Publishes a node until the publication is closed. */
    public static BridgePublication publish(MpregNode node) {
        BridgePublication publication = new BridgePublication();
        try {
            server().registerMBean(new BridgeBean(node), name());
            publication.published.set(true);
        } catch (InstanceAlreadyExistsException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} exists already; applications with their own copy of the API reach the"
                            + " node that published it, not {1}",
                    NAME,
                    node.info().node());
        } catch (JMException e) {
            throw new IllegalStateException("the bridge could not be published", e);
        }
        return publication;
    }

    /** Returns whether this publication has registered the MBean and is still open. */
    public boolean isPublished() {
        return published.get();
    }

    /** Withdraws the node; sessions that are open stay open. */
    @Override
    public void close() {
        if (!published.compareAndSet(true, false)) {
            return;
        }
        try {
            server().unregisterMBean(name());
        } catch (InstanceNotFoundException e) {
            LOG.log(System.Logger.Level.DEBUG, "the bridge was already unregistered", e);
        } catch (JMException e) {
            throw new IllegalStateException("the bridge could not be withdrawn", e);
        }
    }

    static MBeanServer server() {
        return ManagementFactory.getPlatformMBeanServer();
    }

    static ObjectName name() {
        try {
            return new ObjectName(NAME);
        } catch (MalformedObjectNameException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the parameter types of the operation. */
    static String[] signature() {
        return new String[] {String.class.getName(), Consumer.class.getName()};
    }
}
