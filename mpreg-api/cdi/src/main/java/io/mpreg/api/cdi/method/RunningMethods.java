package io.mpreg.api.cdi.method;

import io.mpreg.api.cdi.bean.BeanInvoker;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Registered methods that stop together. <b>Not</b> thread-safe. */
final class RunningMethods {

    private static final System.Logger LOG = System.getLogger(ServedMethods.class.getName());

    /** Time that a stopping application waits for calls in flight. */
    static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    final CallsInFlight calls = new CallsInFlight();
    final List<BeanInvoker> invokers = new ArrayList<>();
    final List<TrackedRegistration<?>> receivers = new ArrayList<>();
    final List<TrackedRegistration<?>> consumers = new ArrayList<>();

    /**
     * Refuses new calls, waits for calls in flight, and unregisters the methods. Consumers close
     * last, after the calls in flight have settled their deliveries.
     *
     * <p>No request is sent over a connection: the node may be stopping too, and registrations end
     * with the connection.
     *
     * @param meanwhile runs before the wait
     */
    void stop(NodeTracker node, Runnable meanwhile) {
        calls.stop();
        Consumer<TrackedRegistration<?>> end =
                node.isDirect() ? TrackedRegistration::close : TrackedRegistration::detach;
        receivers.forEach(end);
        meanwhile.run();
        int left = calls.await(STOP_TIMEOUT);
        if (left > 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the application stops while {0} calls of its methods still run, after waiting {1} for them",
                    left,
                    STOP_TIMEOUT);
        }
        calls.abandon();
        consumers.forEach(end);
        invokers.forEach(BeanInvoker::close);
        receivers.clear();
        consumers.clear();
        invokers.clear();
    }
}
