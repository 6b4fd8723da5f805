package io.mpreg.engine.node;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Sighting;
import io.mpreg.engine.cluster.spi.VoteStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The evidence about nodes that a command is to give up.
 *
 * @param keptApart whether the vote, and not the network, separates them from this node
 */
public record AbsentNodes(List<Sighting> sightings, boolean keptApart) {

    private static final Duration LONGEST_LOOK = Duration.ofSeconds(10);

    static final AbsentNodes NONE = new AbsentNodes(List.of(), false);

    /** Looks for signs of life. It blocks for some seconds if a node has only just gone. */
    static AbsentNodes look(Cluster cluster, Collection<String> nodes) {
        Supplier<List<Sighting>> now =
                () ->
                        nodes.stream()
                                .filter(cluster.standing().away()::contains)
                                .sorted()
                                .map(cluster.witness()::sighting)
                                .toList();
        cluster.await(
                cluster.workers()
                        .until(
                                () ->
                                        now.get().stream()
                                                .noneMatch(
                                                        one -> one.life() == Sighting.Life.PENDING),
                                LONGEST_LOOK));
        // The partner of an outdated node runs, and waits for just such a command.
        VoteStatus vote = cluster.witness().status();
        boolean outdated =
                vote.of(cluster.self().node())
                        .filter(own -> own.condition() == VoteStatus.Condition.OUTDATED)
                        .isPresent();
        return new AbsentNodes(
                now.get().stream().filter(one -> !outdated || one.servesAlone()).toList(),
                vote.containsANode());
    }

    /** Returns the remedy for some missing nodes if one is known to run. It does not block. */
    static Optional<String> remedyForCut(Systems systems, Collection<String> missing) {
        List<String> alive =
                systems.cluster().stream()
                        .filter(cluster -> !cluster.witness().status().containsANode())
                        .flatMap(cluster -> missing.stream().map(cluster.witness()::sighting))
                        .filter(Sighting::isAlive)
                        .map(Sighting::node)
                        .sorted()
                        .toList();
        return alive.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "repair the network to %s, which %s alive"
                                .formatted(
                                        String.join(" and ", alive),
                                        alive.size() == 1 ? "is" : "are"));
    }

    /** Returns the nodes that are known to run. */
    private List<String> alive() {
        return sightings.stream().filter(Sighting::isAlive).map(Sighting::node).toList();
    }

    /** Returns a sentence for each thing that speaks against the command. */
    public List<String> warnings() {
        return sightings.stream().flatMap(AbsentNodes::warning).toList();
    }

    private static Stream<String> warning(Sighting one) {
        String node = "node '" + one.node() + "'";
        if (one.servesAlone()) {
            return Stream.of(
                    "%s is alive, and has served alone for %s s"
                            .formatted(node, one.aloneSeconds()));
        }
        if (one.isAlive()) {
            return Stream.of(node + " is alive: it has just written to the database");
        }
        if (one.life() == Sighting.Life.UNKNOWN) {
            return Stream.of(
                    node
                            + " may be running: this node reaches no witness or member table that would show it");
        }
        return one.aloneSeconds() == 0
                ? Stream.empty()
                : Stream.of(
                        "%s has served alone for %s s, and only its disk has that work"
                                .formatted(node, one.aloneSeconds()));
    }

    /** Returns the words that refuse a command; empty unless a node is known to run. */
    public Optional<String> refusal() {
        String remedy =
                keptApart
                        ? "The alert no_failover says what keeps the nodes apart"
                        : "Repair the network between the nodes";
        return alive().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "nothing was changed, because %s. %s. To go on without a running node, stop it first, or add --force"
                                .formatted(String.join(", and ", warnings()), remedy));
    }

    /** Refuses a command if a node is known to run. */
    void requireSilence() {
        Optional<String> refusal = refusal();
        if (refusal.isPresent()) {
            throw MpregException.of(ErrorCode.CONFLICT, refusal.get(), Map.of("alive", alive()));
        }
    }
}
