package io.mpreg.api.cdi.monitor;

import io.mpreg.api.cdi.bean.BeanInvoker;
import io.mpreg.api.cdi.bean.StartGate;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.monitor.ApplicationMonitor;
import io.mpreg.api.monitor.MonitorReading;
import io.mpreg.client.MonitorLoop;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The beans of an application that are monitors.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class MonitorBeans {

    private static final Method READ = ApplicationMonitor.class.getMethods()[0];

    private final List<Bean<?>> beans = new CopyOnWriteArrayList<>();
    private final List<Runnable> ends = new CopyOnWriteArrayList<>();

    /** Notes a bean if it is a monitor. */
    public void inspect(Bean<?> bean) {
        if (bean.getTypes().contains(ApplicationMonitor.class)) {
            beans.add(bean);
        }
    }

    public boolean isEmpty() {
        return beans.isEmpty();
    }

    /** Begins to read the monitors. */
    public void start(BeanManager manager, NodeTracker node, StartGate ejbs) {
        for (Bean<?> bean : beans) {
            BeanInvoker invoker =
                    BeanInvoker.of(manager, bean, READ, ejbs.scopeFor(bean.getBeanClass(), manager))
                            .orElseThrow();
            MonitorLoop loop = node.monitor(name(bean), () -> read(invoker));
            ends.add(loop::stop);
            ends.add(invoker::close);
            if (ejbs.limits(bean.getBeanClass())) {
                ejbs.beforeStop(this::stop);
            }
            loop.start();
        }
    }

    private static MonitorReading read(BeanInvoker invoker) throws Exception {
        return (MonitorReading) Objects.requireNonNull(invoker.call(), "read() returned null");
    }

    private static String name(Bean<?> bean) {
        return Objects.requireNonNullElse(bean.getName(), bean.getBeanClass().getSimpleName());
    }

    /** Withdraws the monitors, and destroys the dependent ones. */
    public void stop() {
        ends.forEach(Runnable::run);
        ends.clear();
    }
}
