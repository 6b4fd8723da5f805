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
 * @param urls {@code mpreg.federation.link.<cluster>}: the URLs of that cluster's gateways, or
 *     {@code incoming} if only that cluster connects
 * @param principal {@code mpreg.federation.link.<cluster>.principal}: the user as which that
 *     cluster must log in here. Default: its name.
 * @param allowed {@code mpreg.federation.allow}: the only names that may come in: {@code none}, or
 *     patterns, optionally after {@code topics=}, {@code functions=}, {@code queues=} or {@code
 *     regions=}. Without a value, all names may come in.
 * @param blocked {@code mpreg.federation.block}: the names that cross in neither direction, however
 *     their accents are encoded, in the form of {@code allow}
 * @param ratePerMinute {@code mpreg.federation.rate-per-minute}: the limit of incoming messages per
 *     link, or 0 for none
 * @param weight {@code mpreg.federation.link.<cluster>.weight}: that cluster's weight in a quorum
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
