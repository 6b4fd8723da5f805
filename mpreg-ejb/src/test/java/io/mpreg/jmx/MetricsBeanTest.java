package io.mpreg.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.Metrics;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.DurationHistogram;
import java.lang.management.ManagementFactory;
import javax.management.Attribute;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

class MetricsBeanTest {
    @Test
    void eachSeriesIsAnAttributeUntilTheNodeStops() throws Exception {
        DurationHistogram forces = new DurationHistogram();
        forces.record(250_000_000);
        Metrics metrics = new Metrics(Clock.system());
        metrics.add(
                out -> {
                    out.value(Metric.QUEUE_SENT, 3, "mail");
                    out.histogram(Metric.JOURNAL_FORCE_SECONDS, forces);
                });
        var server = ManagementFactory.getPlatformMBeanServer();
        var name = new ObjectName("io.mpreg:type=Metrics,node=jmx");
        MetricsBean bean = MetricsBean.register(metrics, "jmx");
        assertThat(server.getMBeanInfo(name).getAttributes()).hasSize(3);
        assertThat(server.getAttribute(name, "mpreg_queue_sent_total{queue=\"mail\"}"))
                .isEqualTo(3.0);
        assertThat(
                        server.getAttributes(
                                        name,
                                        new String[] {"mpreg_journal_force_seconds_sum", "gone"})
                                .asList())
                .extracting(Attribute::getValue)
                .containsExactly(0.25);
        bean.unregister();
        assertThat(server.isRegistered(name)).isFalse();
    }
}
