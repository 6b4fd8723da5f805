package io.mpreg.cli.command;

import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The note of {@code mpreg check} on the queues that one disk holds, although the cluster could
 * keep more copies.
 */
final class SingleCopies {
    private static final int MAX_LISTED = 1_000;
    private static final int MAX_NAMED = 5;

    private SingleCopies() {}

    /** Returns the note; empty if there is nothing to say, or the user may not see it. */
    static Optional<String> note(RestClient rest, boolean hasWitness) {
        try {
            return !hasWitness && rest.list("nodes", Row.of(), 3).rows("items").size() < 3
                    ? Optional.empty()
                    : note(
                            rest.list("queues", Row.of(), MAX_LISTED).rows("items"),
                            rest.list("replicas", Row.of(), MAX_LISTED).rows("items"));
        } catch (CommandFailure leavesTheVerdictAsItIs) {
            return Optional.empty();
        }
    }

    static Optional<String> note(List<Row> queues, List<Row> groups) {
        List<String> single = names(queues, groups);
        return single.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "One copy only: "
                                + some(single)
                                + ". With mpreg.queue.replicas=auto, the default with a witness, durable queues get replicas in the background.");
    }

    /** Returns the queues that no replica group has. */
    static List<String> names(List<Row> queues, List<Row> groups) {
        Set<String> replicated =
                groups.stream()
                        .flatMap(group -> group.texts("queues").stream())
                        .collect(Collectors.toSet());
        return queues.stream()
                .filter(SingleCopies::counts)
                .map(queue -> queue.text("queue"))
                .filter(name -> !replicated.contains(name))
                .distinct()
                .toList();
    }

    /** Returns the first of some names, for a sentence. */
    static String some(Collection<String> names) {
        return names.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMED ? " and more" : "");
    }

    static boolean isOfAnApplication(String queue) {
        return !queue.startsWith("mpreg.") || queue.startsWith("mpreg.durable.");
    }

    /* Each node has some queues for itself, which matter only while they hold something. */
    private static boolean counts(Row queue) {
        String name = queue.text("queue");
        return isOfAnApplication(name)
                || (!TemporaryQueue.isTemporary(name)
                        && Stream.of("ready", "unacknowledged", "delayed")
                                .anyMatch(count -> !queue.text(count).equals("0")));
    }
}
