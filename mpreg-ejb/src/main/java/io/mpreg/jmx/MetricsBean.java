package io.mpreg.jmx;

import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSnapshot;
import io.mpreg.engine.metric.Metrics;
import io.mpreg.engine.metric.PrometheusText;
import io.mpreg.engine.metric.Series;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.ObjectName;
import javax.management.ReflectionException;
import org.jspecify.annotations.Nullable;

/**
 * The metrics as a read-only MBean. Each series is an attribute with its Prometheus name and
 * labels; a histogram has its count and sum. Thread-safe.
 */
public final class MetricsBean implements DynamicMBean {
    private static final Logger LOG = System.getLogger(MetricsBean.class.getName());

    private record Reading(Metric metric, double value) {}

    private final Metrics metrics;
    private @Nullable ObjectName registered;
    private @Nullable MetricSnapshot shown;
    private Map<String, Reading> readings = Map.of();

    private MetricsBean(Metrics metrics) {
        this.metrics = metrics;
    }

    public static MetricsBean register(Metrics metrics, String node) {
        MetricsBean bean = new MetricsBean(metrics);
        try {
            bean.registered =
                    ManagementFactory.getPlatformMBeanServer()
                            .registerMBean(
                                    bean, new ObjectName("io.mpreg:type=Metrics,node=" + node))
                            .getObjectName();
        } catch (JMException e) {
            LOG.log(Level.WARNING, "the metrics are not in JMX: {0}", e.toString());
        }
        return bean;
    }

    public void unregister() {
        try {
            if (registered != null) {
                ManagementFactory.getPlatformMBeanServer().unregisterMBean(registered);
            }
        } catch (JMException e) {
            LOG.log(Level.DEBUG, "the metrics have left JMX already", e);
        }
    }

    private synchronized Map<String, Reading> readings() {
        MetricSnapshot now = metrics.recent();
        if (!now.equals(shown)) {
            shown = now;
            readings = new LinkedHashMap<>();
            for (Metric metric : Metric.values()) {
                now.series(metric).forEach(series -> add(metric, series));
            }
        }
        return readings;
    }

    private void add(Metric metric, Series series) {
        String labels = PrometheusText.labels(metric, series);
        String braced = labels.isEmpty() ? "" : "{" + labels + "}";
        String name = metric.prometheusName();
        readings.put(
                name + (series.durations().isPresent() ? "_count" : "") + braced,
                new Reading(metric, series.value()));
        series.durations()
                .ifPresent(
                        durations ->
                                readings.put(
                                        name + "_sum" + braced,
                                        new Reading(metric, durations.sumSeconds())));
    }

    @Override
    public Object getAttribute(String name) throws AttributeNotFoundException {
        return Optional.ofNullable(readings().get(name))
                .orElseThrow(() -> new AttributeNotFoundException(name))
                .value();
    }

    @Override
    public AttributeList getAttributes(String[] names) {
        Map<String, Reading> all = readings();
        AttributeList found = new AttributeList();
        for (String name : names) {
            Reading reading = all.get(name);
            if (reading != null) {
                found.add(new Attribute(name, reading.value()));
            }
        }
        return found;
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        List<MBeanAttributeInfo> attributes = new ArrayList<>();
        readings()
                .forEach(
                        (name, reading) ->
                                attributes.add(
                                        new MBeanAttributeInfo(
                                                name,
                                                "double",
                                                reading.metric().help(),
                                                true,
                                                false,
                                                false)));
        return new MBeanInfo(
                getClass().getName(),
                "The metrics of an MPREG node",
                attributes.toArray(MBeanAttributeInfo[]::new),
                null,
                null,
                null);
    }

    @Override
    public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
        throw new AttributeNotFoundException("metrics are read-only");
    }

    @Override
    public AttributeList setAttributes(AttributeList attributes) {
        return new AttributeList();
    }

    @Override
    public Object invoke(String name, Object[] arguments, String[] types)
            throws ReflectionException {
        throw new ReflectionException(new NoSuchMethodException(name));
    }
}
