package io.mpreg.sample.desk;

import java.util.List;
import java.util.Map;

/**
 * The data of the desk's page.
 *
 * @param state {@code STARTING}, {@code RUNNING}, {@code COMPLETE} or {@code FAILED}
 * @param failure the error if it failed; empty otherwise
 * @param node the node that the desk talks to
 * @param desks the nodes of the cluster that have a desk
 * @param attachment the kind of attachment to the node
 * @param total the number of earthquakes in the feed
 * @param events the number published, received and enriched
 * @param rebuilds the number of times that the desk has begun to count them again
 * @param byNetwork their number by network
 * @param byClass their number by magnitude class
 * @param strongest the ten strongest
 * @param alerts the counts of alerts
 * @param cache the statistics of the airport cache
 * @param timeline the events of the strongest earthquake, in order
 */
public record Summary(
        String state,
        String failure,
        String node,
        List<String> desks,
        String attachment,
        int total,
        int events,
        int rebuilds,
        Map<String, Long> byNetwork,
        Map<String, Long> byClass,
        List<Strong> strongest,
        Alerts alerts,
        Cache cache,
        List<Station> timeline) {

    /** One of the strongest earthquakes. */
    public record Strong(
            String id,
            double magnitude,
            String magnitudeClass,
            String place,
            String network,
            String time,
            NearestAirport nearestAirport,
            double energyJoules,
            String severity,
            String correlationId) {}

    /** The numbers of alerts sent and acknowledged. */
    public record Alerts(int sent, int acknowledged) {}

    /** The counts of the cache of airport look-ups. */
    public record Cache(long hits, long misses, double hitRate, long size) {}

    /** One event of the timeline. */
    public record Station(
            String timestamp,
            String system,
            String type,
            String topic,
            String trackingId,
            double latencyMs,
            boolean success) {}
}
