package io.mpreg.engine.query;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.monitor.ClusterAnswer;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.api.monitor.TimelineKey;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.monitor.MonitorReader;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.monitor.RecordedEvent;
import io.mpreg.engine.traffic.TrafficSource;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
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

    private static final Duration FEDERATED_TIMEOUT = Duration.ofSeconds(4);
    private static final int MAX_FOREIGN_QUESTIONS = 16;

    record Question(TimelineKey key, String id, List<String> passed, Duration timeout) {

        private static final FieldType<Duration> BOUNDED =
                FieldTypes.WHOLE.convert(
                        millis ->
                                Duration.ofMillis(
                                        Math.max(
                                                1, Math.min(millis, FEDERATED_TIMEOUT.toMillis()))),
                        Duration::toMillis);

        /** The encoding between members. Clusters exchange it too, so it must not change. */
        static final BodyCodec<Question> CODEC =
                BodyCodec.of(
                        Form.builder(Question.class)
                                .preset("key", TimelineKey.MESSAGE)
                                .required("id")
                                .as("timeout", BOUNDED)
                                .build());

        /* The next step must end first, so that its partial answer arrives. */
        Question forNextStep(String cluster) {
            return new Question(
                    key,
                    id,
                    Stream.concat(passed.stream(), Stream.of(cluster)).distinct().toList(),
                    Duration.ofMillis(Math.max(1, timeout.toMillis() * 7 / 8)));
        }
    }

    private static final MemberQuestion<Question, FoundEvents> TIMELINE =
            MemberQuestion.of(FrameType.MONITOR_TIMELINE, Question.CODEC, FoundEvents.CODEC);

    private final MonitorReader reader;
    private final NodeInfo node;
    private final Questions questions;
    private final Executor workers;
    private final Semaphore foreignQuestions = new Semaphore(MAX_FOREIGN_QUESTIONS);
    private final LongAdder refused = new LongAdder();
    private volatile @Nullable Neighbours neighbours;

    Timelines(NodeMonitor monitor, NodeInfo node, Questions questions, Executor workers) {
        this.reader = monitor.client();
        this.node = node;
        this.questions = questions;
        this.workers = workers;
        questions.answerLater(
                TIMELINE, questions.workers(), (from, question) -> answerHere(question));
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
                .thenComposeAsync(bytes -> askMembers(Question.CODEC.read(bytes)), workers)
                .thenApplyAsync(
                        found -> FoundEvents.CODEC.write(export(found, neighbour, shown)), workers)
                .whenComplete((answer, failure) -> foreignQuestions.release());
    }

    private FoundEvents export(FoundEvents found, String neighbour, Predicate<MonitorEvent> shown) {
        boolean crossed =
                found.events().values().stream()
                        .anyMatch(
                                event ->
                                        event.cluster().equals(node.cluster())
                                                && neighbour.equals(neighbourOf(event)));
        NavigableMap<EventPosition, MonitorEvent> events =
                found.filter(event -> crossed && shown.test(event)).events();
        events.replaceAll((position, event) -> TrafficSource.withoutPublisher(event));
        return new FoundEvents(
                events,
                found.unanswered().stream()
                        .map(name -> name.contains("/") ? name : node.cluster() + "/" + name)
                        .toList());
    }

    ClusterAnswer<MonitorEvent> read(TimelineKey key, String id, Predicate<MonitorEvent> shown) {
        Duration timeout = neighbours == null ? TIMELINE.timeout() : FEDERATED_TIMEOUT;
        FoundEvents found = questions.await(askMembers(new Question(key, id, List.of(), timeout)));
        return new ClusterAnswer<>(
                found.events().values().stream().filter(shown).toList(), found.unanswered());
    }

    private CompletableFuture<FoundEvents> askMembers(Question question) {
        return questions
                .askAll(TIMELINE.within(question.timeout()), question.forNextStep(node.cluster()))
                .thenApply(FoundEvents::merge);
    }

    private CompletableFuture<FoundEvents> answerHere(Question question) {
        NavigableMap<EventPosition, MonitorEvent> own = new TreeMap<>();
        Map<String, CompletableFuture<FoundEvents>> asked = new TreeMap<>();
        Neighbours way = neighbours;
        String origin = EventPosition.origin(node);
        long stamp = 0;
        for (RecordedEvent recorded : reader.recorded(question.key(), question.id())) {
            // The node's own order holds even if its wall clock was set back.
            stamp = Math.max(stamp, recorded.stamp());
            MonitorEvent event = reader.shown(recorded);
            own.put(new EventPosition(stamp, origin, recorded.sequence()), event);
            String next = neighbourOf(event);
            if (way != null && next != null && !question.passed().contains(next)) {
                asked.computeIfAbsent(next + "/*", nodes -> askNeighbour(way, next, question));
            }
        }
        return MemberAnswers.collect(asked, Set.of())
                .thenApply(
                        far ->
                                FoundEvents.merge(
                                        far.with(node.node(), new FoundEvents(own, List.of()))));
    }

    /* Decoding here turns a malformed answer into a missing one. */
    private CompletableFuture<FoundEvents> askNeighbour(
            Neighbours way, String cluster, Question question) {
        return CompletableFuture.completedFuture(
                        Question.CODEC.write(question.forNextStep(node.cluster())))
                .thenCompose(bytes -> way.ask(cluster, bytes, question.timeout()))
                .thenApply(FoundEvents.CODEC::read)
                .thenApply(
                        far -> far.filter(event -> !question.passed().contains(event.cluster())));
    }

    private static @Nullable String neighbourOf(MonitorEvent event) {
        return event.system() == MpregSystem.FEDERATION ? event.details().get("cluster") : null;
    }
}
