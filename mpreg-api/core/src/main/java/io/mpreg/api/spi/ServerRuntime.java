package io.mpreg.api.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;

/**
 * The application server in this JVM, as far as no standard API shows it.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.4
 */
public final class ServerRuntime {

    private ServerRuntime() {}

    /** Returns whether this JVM is Open Liberty or WildFly. */
    public static boolean isPresent() {
        return isLiberty() || System.getProperty("jboss.home.dir") != null;
    }

    /** Returns whether this JVM is Open Liberty. */
    public static boolean isLiberty() {
        return System.getProperty("wlp.install.dir") != null;
    }

    /**
     * Returns whether Open Liberty is starting an application; false if it knows none of that name.
     */
    public static boolean isStarting(String application) {
        try {
            ObjectName name =
                    new ObjectName(
                            "WebSphere:service=com.ibm.websphere.application.ApplicationMBean,name="
                                    + application);
            return "STARTING"
                    .equals(ManagementFactory.getPlatformMBeanServer().getAttribute(name, "State"));
        } catch (JMException | JMRuntimeException unknown) {
            return false;
        }
    }

    /** Returns whether Open Liberty shuts down, so that a node that has stopped will not return. */
    public static boolean isStopping() {
        ClassLoader own = ServerRuntime.class.getClassLoader();
        if (own == null || !isLiberty()) {
            return false;
        }
        try {
            // The server's class loaders belong to a bundle that sees its kernel.
            return (Boolean)
                    Class.forName(
                                    "com.ibm.wsspi.kernel.service.utils.FrameworkState",
                                    false,
                                    own.getClass().getClassLoader())
                            .getMethod("isStopping")
                            .invoke(null);
        } catch (ReflectiveOperationException | LinkageError e) {
            return false;
        }
    }

    /** Returns the refusal of an operation that finds no node, because the server shuts down. */
    public static MpregException stopping() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE, "the server shuts down, and its node has stopped already");
    }

    /**
     * Reports the absence of a part that Open Liberty should have. On any other server that is
     * normal.
     */
    public static void missingOnLiberty(Object part, String consequence) {
        if (isLiberty()) {
            warn(part, consequence);
        }
    }

    /** Works like {@link #missingOnLiberty} for WildFly. */
    public static void missingOnWildFly(Object part, String consequence) {
        if (System.getProperty("jboss.home.dir") != null) {
            warn(part, consequence);
        }
    }

    private static void warn(Object part, String consequence) {
        Advice.warn(
                consequence,
                "this version of the server is not as MPREG expects, so "
                        + consequence
                        + " (docs/reference/platforms.md): "
                        + part);
    }
}
