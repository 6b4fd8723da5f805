package io.mpreg.engine.registry.member;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.registry.state.Lineage;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The members of one view, with the announcements of those whose catalogs have arrived.
 *
 * @param heard the announcements in the order of the view, this node's included
 */
record Neighbours(List<Member> view, Map<Member, MemberReport> heard) {
    static final String KIND = "registry";

    /**
     * Reads the catalog. That waits for the watchers of an arriving one, so all systems have seen a
     * member that is heard.
     */
    static Neighbours of(Cluster cluster) {
        List<Member> view = cluster.members();
        Map<Member, MemberReport> heard = new LinkedHashMap<>();
        for (Member member : view) {
            cluster.catalog()
                    .entries(member, KIND)
                    .values()
                    .forEach(bytes -> heard.put(member, MemberReport.CODEC.read(bytes)));
        }
        return new Neighbours(view, heard);
    }

    /** Returns the nodes whose catalogs have not arrived. */
    List<String> unheard() {
        return view.stream()
                .filter(member -> !heard.containsKey(member))
                .map(Member::node)
                .toList();
    }

    /** Returns the nodes that have definitions which a registry lacks. */
    List<String> importingInto(Lineage registry) {
        return heard.entrySet().stream()
                .filter(
                        one ->
                                one.getValue().importing()
                                        || one.getValue()
                                                .lineage()
                                                .filter(
                                                        other ->
                                                                other.id() != registry.id()
                                                                        || registry.supersedes(
                                                                                other))
                                                .isPresent())
                .map(one -> one.getKey().node())
                .toList();
    }

    /** Returns the registries of the members, the preferred one first. */
    List<Lineage> lineages() {
        return heard.values().stream()
                .flatMap(one -> one.lineage().stream())
                .distinct()
                .sorted(Lineage.PRECEDENCE)
                .toList();
    }

    /** Returns the member with the latest copy of the preferred registry. */
    Optional<Member> bestCopy() {
        Optional<Lineage> preferred = lineages().stream().findFirst();
        return heard.entrySet().stream()
                .filter(one -> preferred.isPresent() && one.getValue().lineage().equals(preferred))
                .max(Comparator.comparingLong(one -> one.getValue().index()))
                .map(Map.Entry::getKey);
    }
}
