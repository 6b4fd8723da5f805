package io.mpreg.engine.query;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Puts one question to every member, this node included. Questions and answers are JSON objects.
 *
 * <p><b>Threads.</b> Thread-safe. This node answers on the asking thread, the others on their
 * cluster's workers.
 */
final class MemberPoll {

    static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** The answers of members, and the ids of those that gave none. */
    record Answers(List<Fields> given, List<String> unanswered) {

        <T> Stream<T> items(Function<Fields, T> form) {
            return given.stream().flatMap(answer -> answer.objects("items").stream()).map(form);
        }
    }

    private final Optional<Cluster> cluster;
    private final Supplier<Set<String>> missing;
    private final Map<String, Function<Fields, CompletableFuture<Fields>>> handlers =
            new ConcurrentHashMap<>();

    MemberPoll(Optional<Cluster> cluster, Supplier<Set<String>> missing) {
        this.cluster = cluster;
        this.missing = missing;
        cluster.ifPresent(
                members ->
                        members.onRequest(
                                FrameType.MONITOR_QUERY,
                                (from, question) ->
                                        CompletableFuture.completedFuture(read(question))
                                                .thenComposeAsync(this::answer, members.workers())
                                                .thenApply(MemberPoll::write)));
    }

    /** Sets the handler of a question whose answer is a list of objects. */
    void serve(String kind, Function<Fields, Stream<?>> items) {
        serveLater(
                kind,
                question ->
                        CompletableFuture.completedFuture(
                                new Fields(Map.of("items", items.apply(question).toList()))));
    }

    void serveLater(String kind, Function<Fields, CompletableFuture<Fields>> handler) {
        handlers.put(kind, handler);
    }

    /** Asks all members, and waits for them. */
    Answers ask(String kind, Map<String, ?> arguments) {
        return await(ask(kind, arguments, TIMEOUT));
    }

    CompletableFuture<Answers> ask(String kind, Map<String, ?> arguments, Duration timeout) {
        Fields question = new Fields(Map.of("kind", kind, "arguments", arguments));
        Map<Member, CompletableFuture<Fields>> asked = new LinkedHashMap<>();
        cluster.ifPresent(
                members ->
                        members.members().stream()
                                .filter(member -> !member.equals(members.self()))
                                .forEach(
                                        member ->
                                                asked.put(
                                                        member,
                                                        members.ask(
                                                                        member,
                                                                        Lane.BULK,
                                                                        FrameType.MONITOR_QUERY,
                                                                        write(question),
                                                                        timeout)
                                                                .thenApplyAsync(
                                                                        MemberPoll::read,
                                                                        members.workers()))));
        return answer(question)
                .thenCombine(
                        collect(asked, Member::node),
                        (own, others) ->
                                new Answers(
                                        Stream.concat(Stream.of(own), others.given().stream())
                                                .toList(),
                                        Stream.concat(
                                                        others.unanswered().stream(),
                                                        missing.get().stream())
                                                .distinct()
                                                .sorted()
                                                .toList()));
    }

    /** Yields the answers once each question has ended in any way. */
    static <K> CompletableFuture<Answers> collect(
            Map<K, CompletableFuture<Fields>> asked, Function<K, String> name) {
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new))
                .handle(
                        (all, failure) -> {
                            Answers answers = new Answers(new ArrayList<>(), new ArrayList<>());
                            asked.forEach(
                                    (key, answer) -> {
                                        if (answer.isCompletedExceptionally()) {
                                            answers.unanswered().add(name.apply(key));
                                        } else {
                                            answers.given().add(answer.join());
                                        }
                                    });
                            return answers;
                        });
    }

    <T> T await(CompletableFuture<T> future) {
        return cluster.isPresent() ? cluster.get().await(future) : future.join();
    }

    private CompletableFuture<Fields> answer(Fields question) {
        Function<Fields, CompletableFuture<Fields>> handler = handlers.get(question.text("kind"));
        if (handler == null) {
            throw MpregException.of(
                    ErrorCode.PROTOCOL, "this node does not know the question; upgrade it");
        }
        return handler.apply(question.object("arguments"));
    }

    static byte[] write(Fields object) {
        byte[] json = Json.write(object.fields());
        return new BinaryWriter().begin(0).sized(json).end().toBytes();
    }

    static Fields read(byte[] frame) {
        BinaryReader in = new BinaryReader(frame, 0, frame.length, null);
        in.next();
        return Fields.of(Json.parse(in.sized()));
    }
}
