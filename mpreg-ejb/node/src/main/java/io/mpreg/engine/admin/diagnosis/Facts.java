package io.mpreg.engine.admin.diagnosis;

import io.mpreg.engine.cluster.spi.Sighting;
import io.mpreg.engine.cluster.spi.VoteStatus;
import io.mpreg.wire.monitor.DatabaseReport;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * One node's knowledge of its cluster.
 *
 * @param members the nodes in its view, itself included
 * @param missing the nodes that have left without an orderly stop
 * @param missingSince the time at which it has lost the first of them, if it knows
 * @param serves whether it is current
 * @param waitingQueues the number of queues that no node serves
 */
public record Facts(
        String self,
        Instant now,
        List<String> members,
        List<Sighting> missing,
        Optional<Instant> missingSince,
        boolean serves,
        int waitingQueues,
        VoteStatus vote,
        List<Database> databases) {

    private static final int MAX_NAMES = 5;
    private static final Duration SAME_DAY = Duration.ofHours(12);

    /** The database of one application, as one server sees it. */
    public record Database(String node, String application, DatabaseReport report) {
        boolean isAway() {
            return report.awayMs() > 0;
        }
    }

    /** Returns the members that cannot use the witness. */
    List<String> withoutWitness() {
        return vote.nodes().stream()
                .filter(one -> one.condition() == VoteStatus.Condition.DATABASE_AWAY)
                .map(VoteStatus.Node::node)
                .toList();
    }

    /** Returns the words for the time since which something lasts. */
    String since(Instant time) {
        String pattern = time.plus(SAME_DAY).isBefore(now) ? "yyyy-MM-dd HH:mm" : "HH:mm";
        return " since "
                + DateTimeFormatter.ofPattern(pattern).withZone(ZoneOffset.UTC).format(time)
                + " UTC";
    }

    /** Returns some names as a part of a sentence, such as {@code a, b and c}. */
    static String names(Collection<String> all) {
        List<String> names = all.stream().distinct().toList();
        int shown = names.size() > MAX_NAMES ? MAX_NAMES - 1 : names.size() - 1;
        String last = names.size() > MAX_NAMES ? names.size() - shown + " more" : names.get(shown);
        return shown == 0 ? last : String.join(", ", names.subList(0, shown)) + " and " + last;
    }

    /** Returns some names with the verb that fits their number. */
    static String subject(Collection<String> names, String singular, String plural) {
        return names(names) + " " + (names.stream().distinct().count() == 1 ? singular : plural);
    }
}
