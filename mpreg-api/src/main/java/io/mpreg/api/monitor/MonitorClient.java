package io.mpreg.api.monitor;

import io.mpreg.api.Ulid;
import java.util.List;
import java.util.Map;

/**
 * The client for a node's timelines, health and metrics.
 *
 * <pre>{@code
 * PublishReceipt receipt = mpreg.topics().publish("orders.created", order);
 * mpreg.monitor().timelineOfCorrelation(receipt.correlationId()).forEach(System.out::println);
 * }</pre>
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Transactions.</b> No operation joins the caller's transaction.
 *
 * <p><b>Failure.</b> {@link io.mpreg.api.ErrorCode#UNAVAILABLE} if no node answers.
 *
 * @since 0.1
 */
public interface MonitorClient {

    /** Returns the events with a correlation id in causal order; empty if the node retains none. */
    List<MonitorEvent> timelineOfCorrelation(String correlationId);

    /** Returns the events with a tracking id in causal order. */
    List<MonitorEvent> timelineOf(String trackingId);

    /** Returns the events of one message in causal order. */
    List<MonitorEvent> timelineOfMessage(Ulid messageId);

    /** Returns the health of the node and its systems. */
    HealthReport health();

    /** Returns the counts, rates and percentiles of each system by name. */
    Map<String, Object> metrics();
}
