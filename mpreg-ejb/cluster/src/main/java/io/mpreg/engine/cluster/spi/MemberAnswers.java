package io.mpreg.engine.cluster.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.concurrent.Futures;
import io.mpreg.wire.text.LogText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The answers of the members to one question.
 *
 * @param byNode the answers by node id: this node's first, the others in the order of their ids
 * @param silent the sorted ids of the nodes that may hold more: those that timed out or failed, and
 *     those that have left the view without an orderly stop
 */
public record MemberAnswers<A>(Map<String, A> byNode, List<String> silent) {

    /**
     * Yields the answers once each question has ended. One that has failed counts as silent.
     *
     * @param absent the nodes that could not be asked
     */
    public static <A> CompletableFuture<MemberAnswers<A>> collect(
            Map<String, CompletableFuture<A>> asked, Set<String> absent) {
        return Futures.allOf(asked.values())
                .handle(
                        (all, failure) -> {
                            Map<String, A> given = new TreeMap<>();
                            Set<String> silent = new TreeSet<>(absent);
                            asked.forEach(
                                    (node, answer) -> {
                                        if (answer.isCompletedExceptionally()) {
                                            silent.add(node);
                                        } else {
                                            given.put(node, answer.join());
                                        }
                                    });
                            return new MemberAnswers<>(given, List.copyOf(silent));
                        });
    }

    /** Returns these answers behind that of this node. */
    public MemberAnswers<A> with(String self, A own) {
        Map<String, A> all = new LinkedHashMap<>(Map.of(self, own));
        all.putAll(byNode);
        return new MemberAnswers<>(all, silent);
    }

    public Stream<A> stream() {
        return byNode.values().stream();
    }

    /** Returns the error for a thing that no answer has. It is unknown only if nobody is silent. */
    public MpregException notFound(String kind, String name) {
        return silent.isEmpty()
                ? MpregRequestException.notFound(kind, name)
                : MpregException.of(
                        ErrorCode.UNAVAILABLE,
                        kind
                                + " '"
                                + LogText.of(name)
                                + "' may be on one of the nodes "
                                + silent
                                + ", which did not answer; try again");
    }
}
