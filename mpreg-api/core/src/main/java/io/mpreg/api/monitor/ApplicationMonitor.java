package io.mpreg.api.monitor;

/**
 * A check that an application adds to the health, metrics and alerts of its node. Each CDI bean of
 * this type is read every five seconds, from the application's start to its stop.
 *
 * <pre>{@code
 * @ApplicationScoped
 * public class Payments implements ApplicationMonitor {
 *     @Inject Gateway gateway;
 *
 *     public MonitorReading read() {
 *         MonitorReading reading =
 *                 gateway.isUp() ? MonitorReading.healthy() : MonitorReading.critical("no gateway");
 *         return reading.with("open", gateway.openPayments());
 *     }
 * }
 * }</pre>
 *
 * <p><b>Threads.</b> One reading runs at a time, on a thread of its own, with the application's
 * context and a request context. It may block.
 *
 * <p><b>Transactions.</b> A reading begins without one.
 *
 * <p><b>Failure.</b> A monitor that throws, or takes more than ten seconds, is reported as {@link
 * HealthStatus#DEGRADED}.
 *
 * @since 0.3
 */
@FunctionalInterface
public interface ApplicationMonitor {

    /** Returns the present state. */
    MonitorReading read() throws Exception;
}
