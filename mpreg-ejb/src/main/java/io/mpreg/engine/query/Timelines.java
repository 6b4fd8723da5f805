package io.mpreg.engine.query;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.monitor.ClusterAnswer;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.api.monitor.TimelineKey;
import io.mpreg.engine.monitor.MonitorReader;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.monitor.RecordedEvent;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Timelines over all members, and along a message's path into other clusters. Each member asks the
 * neighbours that its own federation events name in the detail {@code cluster}. A question carries
 * the clusters that it has passed, and a time limit that shrinks at each step.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Timelines {

    /** The way to the neighbouring clusters. */
    @FunctionalInterface
    public interface Neighbours {

        /**
         * Passes a question to {@link Timelines#answer} of a neighbour. The future must end within
         * the timeout.
         */
        CompletableFuture<byte[]> ask(String cluster, byte[] question, Duration timeout);
    }

    private static final String KIND = "timeline";
    private static final Duration FEDERATED_TIMEOUT = Duration.ofSeconds(4);
    private static final int MAX_FOREIGN_QUESTIONS = 16;

    private record Question(TimelineKey key, String id, List<String> passed, Duration timeout) {

        static Question read(Fields fields) {
            return new Question(
                    fields.choice("key", TimelineKey.class, TimelineKey.MESSAGE),
                    fields.text("id"),
                    fields.texts("passed"),
                    Duration.ofMillis(
                            Math.max(
                                    1,
                                    Math.min(
                                            fields.whole("timeoutMs"),
                                            FEDERATED_TIMEOUT.toMillis()))));
        }

        /* The next step must end first, so that its partial answer arrives. */
        Map<String, Object> forNextStep(String cluster) {
            return Map.of(
                    "key",
                    key.name(),
                    "id",
                    id,
                    "passed",
                    Stream.concat(passed.stream(), Stream.of(cluster)).distinct().toList(),
                    "timeoutMs",
                    timeout.toMillis() * 7 / 8);
        }
    }

    private final MonitorReader reader;
    private final NodeInfo node;
    private final MemberPoll poll;
    private final Executor workers;
    private final Semaphore foreignQuestions = new Semaphore(MAX_FOREIGN_QUESTIONS);
    private final LongAdder refused = new LongAdder();
    private volatile @Nullable Neighbours neighbours;

    Timelines(NodeMonitor monitor, NodeInfo node, MemberPoll poll, Executor workers) {
        this.reader = monitor.client();
        this.node = node;
        this.poll = poll;
        this.workers = workers;
        poll.serveLater(KIND, question -> answerHere(Question.read(question)));
        monitor.gauge("monitor.refused", refused::sum);
    }

    /** Lets timelines continue in other clusters. */
    public void follow(Neighbours way) {
        neighbours = way;
    }

    /**
     * Answers a neighbour without blocking. It learns only of timelines that have crossed its link.
     *
     * @param shown selects the events that the neighbour may see
     */
    public CompletableFuture<byte[]> answer(
            String neighbour, byte[] question, Predicate<MonitorEvent> shown) {
        if (!foreignQuestions.tryAcquire()) {
            refused.increment();
            return CompletableFuture.failedFuture(
                    MpregLimitException.of(
                            "too many timelines are being read for other clusters; try again later",
                            MAX_FOREIGN_QUESTIONS));
        }
        return CompletableFuture.completedFuture(question)
                .thenComposeAsync(
                        bytes -> askMembers(Question.read(MemberPoll.read(bytes))), workers)
                .thenApplyAsync(
                        answers -> MemberPoll.write(export(answers, neighbour, shown)), workers)
                .whenComplete((answer, failure) -> foreignQuestions.release());
    }

    private Fields export(
            MemberPoll.Answers answers, String neighbour, Predicate<MonitorEvent> shown) {
        Map<EventPosition, MonitorEvent> events = EventPosition.merge(answers);
        boolean crossed =
                events.values().stream()
                        .anyMatch(
                                event ->
                                        event.cluster().equals(node.cluster())
                                                && neighbour.equals(neighbourOf(event)));
        return reply(
                events.entrySet().stream()
                        .filter(event -> crossed && shown.test(event.getValue()))
                        .map(event -> event.getKey().item(event.getValue())),
                unanswered(answers).stream()
                        .map(name -> name.contains("/") ? name : node.cluster() + "/" + name)
                        .toList());
    }

    ClusterAnswer<MonitorEvent> read(TimelineKey key, String id, Predicate<MonitorEvent> shown) {
        MemberPoll.Answers answers =
                poll.await(
                        askMembers(
                                new Question(
                                        key,
                                        id,
                                        List.of(),
                                        neighbours == null
                                                ? MemberPoll.TIMEOUT
                                                : FEDERATED_TIMEOUT)));
        return new ClusterAnswer<>(
                EventPosition.merge(answers).values().stream().filter(shown).toList(),
                unanswered(answers));
    }

    private CompletableFuture<MemberPoll.Answers> askMembers(Question question) {
        return poll.ask(KIND, question.forNextStep(node.cluster()), question.timeout());
    }

    private CompletableFuture<Fields> answerHere(Question question) {
        List<Map<String, Object>> own = new ArrayList<>();
        Map<String, CompletableFuture<Fields>> asked = new TreeMap<>();
        Neighbours way = neighbours;
        String origin = EventPosition.origin(node);
        long stamp = 0;
        for (RecordedEvent recorded : reader.recorded(question.key(), question.id())) {
            // The node's own order holds even if its wall clock was set back.
            stamp = Math.max(stamp, recorded.stamp());
            MonitorEvent event = reader.shown(recorded);
            own.add(new EventPosition(stamp, origin, recorded.sequence()).item(event));
            String next = neighbourOf(event);
            if (way != null && next != null && !question.passed().contains(next)) {
                asked.computeIfAbsent(next, cluster -> askNeighbour(way, cluster, question));
            }
        }
        return MemberPoll.collect(asked, cluster -> cluster + "/*")
                .thenApply(
                        far ->
                                reply(
                                        Stream.concat(own.stream(), far.items(Fields::fields)),
                                        unanswered(far)));
    }

    /* Decoding here turns a malformed answer into a missing one. */
    private CompletableFuture<Fields> askNeighbour(
            Neighbours way, String cluster, Question question) {
        return CompletableFuture.completedFuture(
                        MemberPoll.write(new Fields(question.forNextStep(node.cluster()))))
                .thenCompose(bytes -> way.ask(cluster, bytes, question.timeout()))
                .thenApply(
                        bytes -> {
                            MemberPoll.Answers far =
                                    new MemberPoll.Answers(
                                            List.of(MemberPoll.read(bytes)), List.of());
                            return reply(
                                    EventPosition.merge(far).entrySet().stream()
                                            .filter(
                                                    event ->
                                                            !question.passed()
                                                                    .contains(
                                                                            event.getValue()
                                                                                    .cluster()))
                                            .map(event -> event.getKey().item(event.getValue())),
                                    unanswered(far));
                        });
    }

    private static @Nullable String neighbourOf(MonitorEvent event) {
        return event.system() == MpregSystem.FEDERATION ? event.details().get("cluster") : null;
    }

    private static Fields reply(Stream<?> items, List<String> unanswered) {
        return new Fields(Map.of("items", items.toList(), "unanswered", unanswered));
    }

    private static List<String> unanswered(MemberPoll.Answers answers) {
        return Stream.concat(
                        answers.unanswered().stream(),
                        answers.given().stream()
                                .flatMap(answer -> answer.texts("unanswered").stream()))
                .distinct()
                .sorted()
                .toList();
    }
}
