package io.mpreg.engine.admin.diagnosis;

import static io.mpreg.engine.admin.diagnosis.Facts.names;
import static io.mpreg.engine.admin.diagnosis.Facts.subject;

import io.mpreg.engine.admin.diagnosis.Cause.Symptom;
import io.mpreg.engine.alert.AlertType;
import io.mpreg.engine.cluster.spi.Sighting;
import io.mpreg.engine.cluster.spi.Sighting.Life;
import io.mpreg.engine.cluster.spi.VoteStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The cause that missing nodes are. It calls none dead, because silence does not prove that. */
record MissingNodes(Facts facts) {

    private static final String WAITS =
            "Its queues, workflows and locks wait; sends into an outbox still commit.";

    private static final String NO_SIGN = ", and the database shows no sign of life now.";

    /** Returns whether this side has lost both its majority and the databases. */
    boolean isIsolated() {
        return !facts.missing().isEmpty()
                && !facts.serves()
                && missing(Sighting::isAlive).isEmpty()
                && facts.members().stream().allMatch(this::lacksDatabase);
    }

    private boolean lacksDatabase(String node) {
        return facts.withoutWitness().contains(node)
                || facts.databases().stream()
                        .anyMatch(one -> one.node().equals(node) && one.isAway());
    }

    Optional<Cause> cause() {
        // A node that is kept apart has a cause of its own, which its alert names.
        if (facts.missing().isEmpty() || facts.vote().containsANode()) {
            return Optional.empty();
        }
        return Optional.of(facts.serves() ? besideMajority() : withoutMajority());
    }

    private List<String> missing(Predicate<Sighting> chosen) {
        return facts.missing().stream().filter(chosen).map(Sighting::node).toList();
    }

    private String since() {
        return facts.missingSince().map(facts::since).orElse("");
    }

    private String repairNetwork(List<String> others) {
        return "Repair the network between "
                + String.join("/", facts.members())
                + " and "
                + String.join("/", others)
                + ".";
    }

    private Cause besideMajority() {
        List<String> alive = missing(Sighting::isAlive);
        List<String> others = missing(one -> !one.isAlive());
        boolean silent = missing(one -> one.life() == Life.SILENT).equals(others);
        Stream.Builder<String> summary = Stream.builder();
        Stream.Builder<String> remedy = Stream.builder();
        if (!alive.isEmpty()) {
            summary.add(
                    subject(alive, "is alive, but has", "are alive, but have")
                            + " been cut off"
                            + since()
                            + ".");
            remedy.add(repairNetwork(alive));
        }
        if (!others.isEmpty()) {
            summary.add(
                    subject(others, "has", "have")
                            + " been silent"
                            + since()
                            + (silent ? NO_SIGN : "."));
            remedy.add(
                    "Start "
                            + names(others)
                            + (others.size() == 1
                                    ? ", or repair its network if it runs."
                                    : ", or repair their network if they run."));
        }
        return new Cause(
                Cause.Kind.NODE_MISSING,
                String.join(" ", summary.build().toList()),
                whatGoesOn(),
                String.join(" ", remedy.build().toList()),
                symptoms().toList());
    }

    private String whatGoesOn() {
        boolean alone =
                facts.vote()
                        .of(facts.self())
                        .filter(own -> own.condition() == VoteStatus.Condition.CASTING)
                        .isPresent();
        int waiting = facts.waitingQueues();
        return (alone
                        ? facts.self() + " has taken over, and serves"
                        : subject(facts.members(), "serves", "serve"))
                + (waiting == 0
                        ? " all queues."
                        : waiting == 1
                                ? " all but one queue, which waits."
                                : " all but " + waiting + " queues, which wait.");
    }

    private Cause withoutMajority() {
        List<String> all = missing(any -> true);
        List<String> alive = missing(Sighting::isAlive);
        String here = subject(facts.members(), "has", "have");
        String effect = facts.self() + " has no majority. " + WAITS;
        Optional<Sighting> winner =
                facts.missing().stream().filter(Sighting::servesAlone).findAny();
        if (winner.isPresent()) {
            return withoutMajority(
                    winner.get().node()
                            + " has served alone"
                            + facts.since(facts.now().minusSeconds(winner.get().aloneSeconds()))
                            + ", and is alive.",
                    "It does all work, also for the sends that commit in an outbox on "
                            + facts.self()
                            + ".",
                    repairNetwork(all));
        }
        if (!alive.isEmpty()) {
            return withoutMajority(
                    "%s alive, but %s been cut off%s."
                            .formatted(subject(alive, "is", "are"), here, since()),
                    effect,
                    repairNetwork(alive));
        }
        if (isIsolated()) {
            return withoutMajority(
                    "%s reached neither %s nor the database%s."
                            .formatted(here, String.join("/", all), since()),
                    "No work is done here; " + subject(all, "may be", "may be") + " serving.",
                    "Repair the network of " + names(facts.members()) + ".");
        }
        if (missing(one -> one.life() == Life.SILENT).equals(all)) {
            return withoutMajority(
                    subject(all, "has", "have") + " been silent" + since() + servedAlone(),
                    effect,
                    "Start " + names(all) + ", or repair the network." + lastResort());
        }
        return withoutMajority(
                "%s not reached %s%s.".formatted(here, names(all), since()),
                effect + " The other side may be serving.",
                "Look at " + names(all) + ", and repair the network, or start what is down.");
    }

    private String servedAlone() {
        return facts.missing().stream()
                .filter(one -> one.aloneSeconds() > 0)
                .map(
                        one ->
                                ". It served alone for %s s, which only its disk has, and is now silent towards the database too."
                                        .formatted(one.aloneSeconds()))
                .findAny()
                .orElse(NO_SIGN);
    }

    private String lastResort() {
        return " If that is impossible, 'mpreg cluster recover --dry-run' says what going on would lose.";
    }

    private Cause withoutMajority(String summary, String effect, String remedy) {
        Stream<Symptom> further =
                Symptom.of(
                        "",
                        AlertType.RECEIVER,
                        AlertType.APPLICATION,
                        AlertType.ERROR_RATE,
                        AlertType.LATENCY,
                        AlertType.OUTBOX_AGE,
                        AlertType.QUEUE_AGE);
        return new Cause(
                Cause.Kind.NO_MAJORITY,
                summary,
                effect,
                remedy,
                Stream.of(
                                symptoms(),
                                further,
                                isIsolated()
                                        ? Symptom.of("", AlertType.DATABASE_AWAY)
                                        : Stream.<Symptom>empty())
                        .flatMap(symptoms -> symptoms)
                        .toList());
    }

    private static Stream<Symptom> symptoms() {
        return Symptom.of(
                "",
                AlertType.MEMBER_MISSING,
                AlertType.LEADER_MISSING,
                AlertType.REPLICA_MISSING,
                AlertType.OWNER_MISSING,
                AlertType.REGISTRY_LEADER_MISSING,
                AlertType.NOT_CURRENT,
                AlertType.NO_FAILOVER,
                AlertType.PROVISIONAL_DEFINITIONS,
                AlertType.COMMITS_AWAY,
                AlertType.SCHEDULE_FAILING);
    }
}
