package io.mpreg.engine.rpc.remote;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.RequestIdentity;
import io.mpreg.wire.Fields;
import io.mpreg.wire.text.LogText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The way to ask the other members about their own requests.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
public final class MemberQueries {
    /** The pause after which a caller should ask again for a request that nobody could rule out. */
    public static final long RETRY_AFTER_MS = 1_000;

    private static final String SILENT = "silent";

    private static final Set<ErrorCode> SILENCE =
            Set.of(ErrorCode.TIMED_OUT, ErrorCode.UNAVAILABLE, ErrorCode.LIMIT_REACHED);

    /** An answer that is not empty. */
    public record Answer(Member from, Fields object) {}

    private final Cluster cluster;

    public MemberQueries(Cluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Yields the first answer that is not empty. A caller may reuse a generated id at any node, so
     * the node that it names is only the first to be asked.
     */
    public CompletableFuture<Optional<Fields>> atAnyNode(
            String requestId, RequestQuery query, Consumer<String> silent) {
        List<Member> named = named(requestId);
        return first(named, query, silent)
                .thenCompose(
                        found ->
                                found.isPresent()
                                        ? CompletableFuture.completedFuture(found)
                                        : first(allBut(named), query, silent))
                .thenApply(found -> found.map(Answer::object));
    }

    /** Returns the other member that a generated id names, if there is one. */
    public List<Member> named(String requestId) {
        return others(RequestIdentity.nodeOf(requestId).flatMap(cluster::member).stream().toList());
    }

    /** Returns the other members, without some that were asked already. */
    public List<Member> allBut(List<Member> asked) {
        return others(cluster.members()).stream()
                .filter(member -> !asked.contains(member))
                .toList();
    }

    /**
     * Yields the first answer that is not empty.
     *
     * @param silent takes the id of each node that does not answer
     */
    public CompletableFuture<Optional<Answer>> first(
            List<Member> members, RequestQuery query, Consumer<String> silent) {
        CompletableFuture<Optional<Answer>> found = new CompletableFuture<>();
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        for (Member member : members) {
            asked.add(
                    cluster.questions()
                            .ask(member, RequestQuery.OWN, query)
                            .exceptionally(
                                    failure -> {
                                        silent.accept(member.node());
                                        return emptyIfSilent(failure);
                                    })
                            .thenAccept(
                                    object -> {
                                        if (!object.fields().isEmpty()) {
                                            found.complete(Optional.of(new Answer(member, object)));
                                        }
                                    }));
        }
        Futures.allOf(asked)
                .whenComplete(
                        (none, failure) -> {
                            if (failure == null) {
                                found.complete(Optional.empty());
                            } else {
                                found.completeExceptionally(failure);
                            }
                        });
        return found;
    }

    private static Fields emptyIfSilent(Throwable failure) {
        MpregException known = OpenRequest.failure(failure);
        if (!SILENCE.contains(known.code())) {
            throw known;
        }
        return new Fields(Map.of());
    }

    private List<Member> others(List<Member> members) {
        return members.stream().filter(member -> !member.equals(cluster.self())).toList();
    }

    /**
     * Throws if only silent members may have a request. They answer or are excluded within seconds,
     * so no operator need act.
     */
    public void requireNoneSilent(String requestId, List<String> holders) {
        if (!holders.isEmpty() && Collections.disjoint(holders, cluster.standing().away())) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "workflow or call '"
                            + LogText.of(requestId)
                            + "' may be on node '"
                            + String.join("' or '", holders)
                            + "', which does not answer; ask again in a few seconds",
                    Map.of(
                            "requestId",
                            requestId,
                            "node",
                            holders.get(0),
                            "retryAfterMs",
                            RETRY_AFTER_MS,
                            SILENT,
                            true));
        }
    }

    /** Returns whether a question has failed only because a member has not answered. */
    public static boolean isSilence(MpregException failure) {
        return failure.details().containsKey(SILENT);
    }
}
