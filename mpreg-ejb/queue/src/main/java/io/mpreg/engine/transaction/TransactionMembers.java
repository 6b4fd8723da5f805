package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.cluster.spi.Standing;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The nodes that may store a transaction. A node that has stopped in order counts too, since its
 * transactions stay on its disk, until the cluster forgets it.
 *
 * <p><b>Threads.</b> Thread-safe. Asking blocks.
 */
final class TransactionMembers {
    private static final Map<String, Object> UNCERTAIN = Map.of("uncertain", true);

    final Questions questions;
    private final Optional<Cluster> cluster;

    TransactionMembers(Optional<Cluster> cluster, String node) {
        this.cluster = cluster;
        this.questions = Questions.of(cluster, node);
    }

    String self() {
        return questions.self().node();
    }

    /** Returns whether this node of a pair lacks its majority, which the other may have. */
    boolean mayBeOutvoted() {
        return cluster.map(Cluster::standing)
                .filter(own -> !own.isCurrent() && own.quorum().isSeated())
                .isPresent();
    }

    <Q, A> MemberAnswers<A> askOthers(MemberQuestion<Q, A> question, Q request) {
        return questions.await(questions.askOthers(question, request));
    }

    /** Asks the member with a node id. An answer that does not come in time is UNAVAILABLE. */
    <Q, A> A ask(String node, MemberQuestion<Q, A> question, Q request) {
        Member member =
                cluster.flatMap(all -> all.member(node)).orElseThrow(() -> silence(Set.of(node)));
        try {
            return questions.await(questions.ask(member, question, request));
        } catch (MpregException e) {
            throw e.code() == ErrorCode.TIMED_OUT || e.code() == ErrorCode.LIMIT_REACHED
                    ? silence(Set.of(node))
                    : e;
        }
    }

    /** Throws unless every other node of the cluster has answered, or is excused. */
    void requireAll(MemberAnswers<?> others, Set<String> excused) {
        if (cluster.isEmpty()) {
            return;
        }
        Standing standing = cluster.get().standing();
        boolean knowsAll = standing.isCurrent();
        Set<String> silent = new TreeSet<>(standing.nodes());
        silent.addAll(others.silent());
        silent.removeAll(excused);
        silent.removeAll(others.byNode().keySet());
        silent.remove(self());
        if (!silent.isEmpty()) {
            throw silence(silent);
        }
        if (!knowsAll) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "this node does not know all nodes of its cluster yet, and one of them may store the transaction; try again",
                    UNCERTAIN);
        }
    }

    private static MpregException silence(Set<String> nodes) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "the nodes "
                        + nodes
                        + " may store transactions, and did not answer; try again, or run 'mpreg node forget' for a node that is gone for good",
                UNCERTAIN);
    }
}
