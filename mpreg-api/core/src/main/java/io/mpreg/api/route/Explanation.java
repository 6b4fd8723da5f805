package io.mpreg.api.route;

import io.mpreg.api.MpregSystem;
import java.util.List;

/**
 * The receivers that a message would reach, with reasons.
 *
 * @param topic the explained topic
 * @param receivers the receivers that would get the message
 * @param excluded the receivers whose pattern matches but that would not get it
 * @param path the nodes on the route
 * @param estimatedLatencyMs the estimated latency in milliseconds
 * @param policy the id of the policy that applies; {@code default} if none does
 * @since 0.1
 */
public record Explanation(
        String topic,
        List<Receiver> receivers,
        List<Exclusion> excluded,
        List<String> path,
        double estimatedLatencyMs,
        String policy) {

    /**
     * A receiver that would get the message.
     *
     * @param system the receiver's system
     * @param id the id of the subscription, queue, provider or rule
     * @param node the receiver's node
     * @param cluster the cluster of that node
     * @param pattern the pattern that matched
     * @param why a human-readable reason
     */
    public record Receiver(
            MpregSystem system,
            String id,
            String node,
            String cluster,
            String pattern,
            String why) {}

    /**
     * A receiver whose pattern matches but that would not get the message.
     *
     * @param reason a human-readable reason
     */
    public record Exclusion(
            MpregSystem system,
            String id,
            String node,
            String cluster,
            String pattern,
            String reason) {}

    public Explanation {
        receivers = List.copyOf(receivers);
        excluded = List.copyOf(excluded);
        path = List.copyOf(path);
    }
}
