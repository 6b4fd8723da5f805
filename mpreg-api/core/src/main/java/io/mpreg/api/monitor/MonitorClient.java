package io.mpreg.api.monitor;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Ulid;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The client for timelines, searches, alerts, health and metrics. {@link #health} and {@link
 * #metrics} describe one node; the other methods ask all members of its cluster.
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

    /** Returns the events with a correlation id in causal order; empty if no node retains any. */
    List<MonitorEvent> timelineOfCorrelation(String correlationId);

    /** Returns the events with a tracking id in causal order. */
    List<MonitorEvent> timelineOf(String trackingId);

    /** Returns the events of one message in causal order. */
    List<MonitorEvent> timelineOfMessage(Ulid messageId);

    /** Returns the health of the node and its systems. */
    HealthReport health();

    /** Returns the counts, rates and percentiles of each system by name. */
    Map<String, Object> metrics();

    /**
     * Returns a timeline in causal order, and names the members whose events it lacks.
     *
     * @since 0.2
     */
    default ClusterAnswer<MonitorEvent> timeline(TimelineKey key, String id) {
        throw unsupported("timeline");
    }

    /**
     * Returns the newest events that match a query and that the caller may see.
     *
     * @since 0.2
     */
    default EventPage search(EventQuery query) {
        throw unsupported("search");
    }

    /**
     * Returns the figures of each pair of systems that have worked together.
     *
     * @since 0.2
     */
    default ClusterAnswer<SystemPair> pairs() {
        throw unsupported("pairs");
    }

    /**
     * Returns the oldest operations under way, of one system or of all.
     *
     * @since 0.2
     */
    default ClusterAnswer<ActiveOperation> active(Optional<MpregSystem> system, int limit) {
        throw unsupported("active");
    }

    /**
     * Returns the active alerts: critical ones first, then the oldest.
     *
     * @since 0.2
     */
    default ClusterAnswer<Alert> alerts() {
        throw unsupported("alerts");
    }

    /**
     * Returns the health and the metrics of each member.
     *
     * @since 0.2
     */
    default ClusterAnswer<MemberFigures> members() {
        throw unsupported("members");
    }

    /**
     * Returns the last requests of a connection to any member, newest first. Without a session id
     * it is this client's connection, if it has one.
     *
     * @since 0.2
     */
    default List<RecentRequest> requests(Optional<String> session, int limit) {
        throw unsupported("requests");
    }

    private static MpregException unsupported(String method) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE, "this monitor has no '" + method + "'; upgrade the node");
    }
}
