package io.mpreg.network.fabric.mesh;

import io.mpreg.engine.cluster.spi.Discovery;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.network.fabric.seed.Seed;
import io.mpreg.network.fabric.seed.SeedSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The count of the members among the nodes that the seed sources name. A node founds a registry
 * only when that is a majority of its seeds, or of the listed nodes.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class SeedSurvey {
    /** The time after which a refusal that is not repeated is over. */
    private static final long REFUSAL = Duration.ofSeconds(4).toNanos();

    private final MeshContext context;
    private final AddressBook book;
    private final List<SeedSource> sources;
    private final Map<SeedSource, List<Seed>> listed = new HashMap<>();
    private Set<Member> view = Set.of();

    /**
     * The size of the view when a node of the previous release last answered or called; 0 if none
     * has.
     */
    private int besideOlder;

    private long firstRefusal;
    private long lastRefusal;

    /** The members that some addresses lead to, and the addresses that lead to none. */
    private record Count(Set<Member> reached, List<String> missing) {
        int size() {
            return reached.size() + missing.size();
        }

        boolean isMajority() {
            return reached.size() > missing.size();
        }
    }

    /** Creates a survey; the first source is the fixed list of seeds. */
    SeedSurvey(MeshContext context, AddressBook book, List<SeedSource> sources) {
        this.context = context;
        this.book = book;
        this.sources = sources;
        this.lastRefusal = now() - REFUSAL;
    }

    synchronized void listed(SeedSource source, List<Seed> seeds) {
        listed.put(source, seeds);
    }

    synchronized void refused(PeerRefusedException refusal) {
        if (refusal.isOfOlderRelease()) {
            besideOlder = Math.max(1, view.size());
        } else if (refusal.keepsOut(context.self())) {
            firstRefusal = now() - lastRefusal < REFUSAL ? firstRefusal : now();
            lastRefusal = now();
        }
    }

    /**
     * Returns the state of the search.
     *
     * @param settled true if every address is tried, and every linked node is in the view
     */
    synchronized Discovery of(Set<Member> members, boolean settled) {
        view = members;
        Count seeds = count(sources.subList(0, 1));
        Count others = count(sources.subList(1, sources.size()));
        boolean lists = sources.size() > 1;
        if (lists) {
            others.reached.add(context.self().member());
        }
        boolean byLists = lists && listed.keySet().containsAll(sources) && others.isMajority();
        boolean sufficient = byLists || (seeds.size() > 0 ? seeds.isMajority() : !lists);
        List<String> missing =
                Stream.of(
                                seeds.missing,
                                others.missing,
                                Math.max(1, members.size()) <= besideOlder
                                        ? List.of("a node of the previous release")
                                        : List.<String>of())
                        .flatMap(List::stream)
                        .distinct()
                        .toList();
        seeds.reached.add(context.self().member());
        boolean idTaken =
                now() - lastRefusal < REFUSAL
                        && lastRefusal - firstRefusal > context.failureTimeout().toNanos();
        return new Discovery(
                settled,
                sufficient && now() - lastRefusal >= REFUSAL,
                Math.max(seeds.size(), others.size()),
                missing,
                besideOlder > 0,
                idTaken);
    }

    private Count count(List<SeedSource> some) {
        Count count = new Count(new HashSet<>(), new ArrayList<>());
        for (SeedSource source : some) {
            if (!listed.containsKey(source)) {
                count.missing.add(source.toString());
            }
            for (Seed seed : listed.getOrDefault(source, List.of())) {
                book.member(seed)
                        .filter(
                                member ->
                                        view.contains(member)
                                                || member.equals(context.self().member()))
                        .ifPresentOrElse(
                                count.reached::add, () -> count.missing.add(seed.toString()));
            }
        }
        return count;
    }

    private long now() {
        return context.platform().clock().nanos();
    }
}
