package io.mpreg.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Test;

/** The warning of an open node depends on the addresses of the server's listeners. */
public class ExposureCheckTest {
    /** A listener as Open Liberty publishes it. */
    public interface Endpoint {
        String getHost();
    }

    private static String logOf(String... hosts) throws Exception {
        List<String> lines = new ArrayList<>();
        Logger log = Logger.getLogger(ExposureCheck.class.getName());
        log.setFilter(line -> !lines.add(line.getLevel() + " " + line.getMessage()));
        try {
            VirtualTime time = new VirtualTime();
            MBeanServer beans = MBeanServerFactory.newMBeanServer();
            new ExposureCheck(beans, new Platform(time, time, Runnable::run, Thread::new)).start();
            for (String host : hosts) {
                beans.registerMBean(
                        new StandardMBean((Endpoint) () -> host, Endpoint.class),
                        new ObjectName(
                                "WebSphere:feature=channelfw,type=endpoint,name="
                                        + beans.getMBeanCount()));
            }
            time.advance(Duration.ofHours(1));
        } finally {
            log.setFilter(null);
        }
        assertThat(lines).hasSize(1);
        return lines.get(0);
    }

    @Test
    void warnsUnlessAllListenersAreOnLoopback() throws Exception {
        assertThat(logOf("localhost", "127.0.0.1", "0:0:0:0:0:0:0:1")).startsWith("INFO");
        for (String host : List.of("*", "0.0.0.0", "::", "192.0.2.1")) {
            assertThat(logOf("localhost", host)).startsWith("WARNING").contains(host);
        }
        assertThat(logOf()).startsWith("WARNING").contains("may listen");
    }
}
