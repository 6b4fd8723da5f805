package io.mpreg.engine.federation.rule;

import io.mpreg.api.federation.FederationKind;
import io.mpreg.engine.federation.spi.NeighbourSettings;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.name.NameCharacters;
import java.util.List;
import java.util.Map;

/** The allowed and blocked patterns of a link. Names below {@code mpreg.} never cross. */
public final class NameFilter {

    private NameFilter() {}

    /** Returns whether a name may cross in neither direction. */
    public static boolean blocks(NeighbourSettings terms, FederationKind kind, String name) {
        return name.startsWith(TopicName.CONTROL_PREFIX)
                || matches(terms.blocked(), kind, NameCharacters.composed(name));
    }

    /** Returns whether a name may come in. */
    public static boolean admits(NeighbourSettings terms, FederationKind kind, String name) {
        return !blocks(terms, kind, name)
                && (allowsAll(terms) || matches(terms.allowed(), kind, name));
    }

    /** Returns whether some name of a pattern may come in. */
    public static boolean admitsSome(
            NeighbourSettings terms, FederationKind kind, TopicPattern names) {
        return terms.blocked().getOrDefault(kind, List.of()).stream()
                        .noneMatch(blocked -> blocked.covers(names))
                && (allowsAll(terms)
                        || terms.allowed().getOrDefault(kind, List.of()).stream()
                                .anyMatch(names::overlaps));
    }

    private static boolean allowsAll(NeighbourSettings terms) {
        return terms.allowed().isEmpty()
                || terms.allowed().values().stream().allMatch(List::isEmpty);
    }

    private static boolean matches(
            Map<FederationKind, List<TopicPattern>> patterns, FederationKind kind, String name) {
        for (TopicPattern pattern : patterns.getOrDefault(kind, List.of())) {
            if (pattern.matchesName(name)) {
                return true;
            }
        }
        return false;
    }
}
