package io.mpreg.it.probe.transactions;

import io.mpreg.api.monitor.ApplicationMonitor;
import io.mpreg.api.monitor.MonitorReading;
import jakarta.enterprise.context.RequestScoped;

/** A monitor that can be read only in a request context. */
@RequestScoped
public class TillMonitor implements ApplicationMonitor {
    @Override
    public MonitorReading read() {
        return MonitorReading.healthy().with("coins", 7);
    }
}
