package io.mpreg.engine.registry.voter;

import io.mpreg.engine.consensus.spi.ElasticMachine;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rule by which the voters follow the membership.
 *
 * <p>There are one, two, three or five. A voter that is absent keeps its seat unless a member can
 * take it, so that any majority may return first. The seats of absent voters are given up only if
 * an orderly stop would otherwise cost the majority.
 *
 * @param voters the present voters
 * @param running the members that are not stopping, and that vote or could
 * @param stopping the members that are stopping
 * @param expected the other nodes that may return
 * @param shutdown true if several voters have just stopped in order. Three seats then stay, because
 *     the next start must not depend on the last node
 */
record VoterChoice(
        List<String> voters,
        List<String> running,
        Set<String> stopping,
        Set<String> expected,
        boolean shutdown) {
    ElasticMachine.VoterPlan plan() {
        if (running.isEmpty()) {
            return new ElasticMachine.VoterPlan(voters, voters, 0);
        }
        List<String> candidates = candidates();
        int seats =
                Math.max(seats(running.size()), seats(Math.min(candidates.size(), voters.size())));
        if (running.size() <= seats / 2 && voters.stream().anyMatch(stopping::contains)) {
            seats = Math.max(seats(running.size()), shutdown ? Math.min(seats, 3) : 1);
        }
        List<String> wanted = candidates.subList(0, seats);
        return new ElasticMachine.VoterPlan(
                wanted, wanted.stream().filter(running::contains).toList(), 0);
    }

    /** Returns the plan of a pair with a seat, in which a node that stops keeps its vote. */
    ElasticMachine.VoterPlan planWith(long seat) {
        if (running.isEmpty()) {
            return new ElasticMachine.VoterPlan(voters, voters, seat);
        }
        List<String> pair = candidates().stream().limit(2).toList();
        return new ElasticMachine.VoterPlan(
                pair, pair.stream().filter(running::contains).toList(), seat);
    }

    private List<String> candidates() {
        return Stream.of(
                        voters.stream().filter(running::contains),
                        running.stream(),
                        voters.stream()
                                .filter(
                                        voter ->
                                                stopping.contains(voter)
                                                        || expected.contains(voter)))
                .flatMap(nodes -> nodes)
                .distinct()
                .toList();
    }

    private static int seats(int nodes) {
        return nodes >= 5 ? 5 : Math.min(nodes, 3);
    }
}
