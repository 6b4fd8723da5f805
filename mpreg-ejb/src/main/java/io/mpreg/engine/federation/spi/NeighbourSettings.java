package io.mpreg.engine.federation.spi;

import io.mpreg.api.federation.FederationKind;
import io.mpreg.engine.topic.TopicPattern;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The terms of the link to one cluster.
 *
 * @param urls the endpoints of its gateways; empty if only the other side dials
 * @param principal the user as which it must authenticate; empty for the user with the cluster's
 *     name
 * @param allowed the only names that may come in, of any kind; all if there is no pattern
 * @param blocked the names that cross in neither direction, however their marks are encoded
 * @param ratePerMinute the messages that may come in; 0 for no limit
 * @param weight the cluster's weight in a quorum
 */
public record NeighbourSettings(
        List<URI> urls,
        String principal,
        Map<FederationKind, List<TopicPattern>> allowed,
        Map<FederationKind, List<TopicPattern>> blocked,
        long ratePerMinute,
        int weight) {

    public NeighbourSettings {
        urls = List.copyOf(urls);
        allowed = Map.copyOf(allowed);
        blocked =
                blocked.entrySet().stream()
                        .collect(
                                Collectors.toUnmodifiableMap(
                                        Map.Entry::getKey,
                                        kind ->
                                                kind.getValue().stream()
                                                        .map(TopicPattern::composed)
                                                        .toList()));
    }

    /** Returns terms without limits. */
    public static NeighbourSettings of(URI... urls) {
        return new NeighbourSettings(List.of(urls), "", Map.of(), Map.of(), 0, 1);
    }
}
