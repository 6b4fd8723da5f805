package io.mpreg.engine.rpc;

import io.mpreg.wire.monitor.OutboxBacklog;
import io.mpreg.wire.monitor.OutboxSearch;
import io.mpreg.wire.monitor.OutboxSearch.Poll;
import io.mpreg.wire.monitor.OutboxSearch.Result;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** An application's side of the searches in its outbox, without a database. */
public final class ScriptedOutbox {

    private ScriptedOutbox() {}

    /** Answers searches until the next poll, and finds the waits that a set has at that time. */
    public static void poll(OutboxBacklog.Receiver node, String application, Set<String> rows) {
        poll(node, new Poll(application, Optional.empty()), rows);
    }

    private static void poll(OutboxBacklog.Receiver node, Poll poll, Set<String> rows) {
        var unused =
                node.nextSearch(poll)
                        .thenAccept(
                                next ->
                                        next.ifPresent(
                                                search ->
                                                        poll(
                                                                node,
                                                                new Poll(
                                                                        poll.application(),
                                                                        Optional.of(
                                                                                answer(
                                                                                        search,
                                                                                        rows))),
                                                                rows)));
    }

    private static Result answer(OutboxSearch search, Set<String> rows) {
        List<Integer> held =
                IntStream.range(0, search.waits().size())
                        .filter(i -> rows.contains(search.waits().get(i).awaited()))
                        .boxed()
                        .toList();
        return new Result(search.id(), held);
    }
}
