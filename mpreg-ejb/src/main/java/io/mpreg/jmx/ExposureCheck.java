package io.mpreg.jmx;

import io.mpreg.engine.time.Platform;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Warns if an open node listens beyond the loopback address. The addresses come from the server's
 * MBeans, which may appear only after the node has started.
 */
public final class ExposureCheck {
    private static final Logger LOG = System.getLogger(ExposureCheck.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int MAX_ATTEMPTS = 60;
    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)(.+\\.)?localhost|127(\\.\\d+){3}|\\[?[0:]+:1(%\\w+)?]?");

    /** The MBeans of HTTP listeners on Open Liberty and WildFly, with their address attribute. */
    private static final Map<String, String> LISTENERS =
            Map.of(
                    "WebSphere:feature=channelfw,type=endpoint,name=*",
                    "Host",
                    "jboss.as:socket-binding-group=*,socket-binding=http*",
                    "boundAddress");

    private final MBeanServer beans;
    private final Platform platform;

    public ExposureCheck(MBeanServer beans, Platform platform) {
        this.beans = beans;
        this.platform = platform;
    }

    /** Returns whether a host name or an address means this machine only. It asks no resolver. */
    public static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }

    /** Starts the check in the background. It ends with the node's timers. */
    public void start() {
        platform.workers().execute(() -> check(1));
    }

    private void check(int attempt) {
        Set<String> hosts = hosts();
        if (hosts.isEmpty() && attempt < MAX_ATTEMPTS) {
            platform.timers()
                    .schedule(INTERVAL, () -> platform.workers().execute(() -> check(attempt + 1)));
        } else if (!hosts.isEmpty() && hosts.stream().allMatch(ExposureCheck::isLoopback)) {
            LOG.log(Level.INFO, "the server listens on the loopback address only: " + hosts);
        } else {
            warn(
                    hosts.isEmpty()
                            ? "may listen beyond loopback"
                            : "listens beyond loopback, on " + hosts);
        }
    }

    /** Logs the warning, with a phrase that says where the open node listens. */
    public static void warn(String listens) {
        LOG.log(
                Level.WARNING,
                "the node is open and "
                        + listens
                        + ": whoever reaches the server connects without credentials. Set"
                        + " mpreg.transport.secured; see docs/how-to/secure.md");
    }

    private Set<String> hosts() {
        Set<String> hosts = new TreeSet<>();
        for (Map.Entry<String, String> kind : LISTENERS.entrySet()) {
            try {
                for (ObjectName name : beans.queryNames(new ObjectName(kind.getKey()), null)) {
                    if (beans.getAttribute(name, kind.getValue()) instanceof String host) {
                        hosts.add(host);
                    }
                }
            } catch (JMException | RuntimeException e) {
                LOG.log(Level.DEBUG, "cannot read the server's addresses", e);
            }
        }
        return hosts;
    }
}
