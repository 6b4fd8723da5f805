package io.mpreg.engine.transaction;

import io.mpreg.api.Ulid;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.transaction.PreparedTransaction.State;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a transaction in the cluster, for a client that has come back at another node.
 *
 * <p><b>Threads.</b> Thread-safe. A search blocks.
 */
final class TransactionSearch {
    /**
     * A search at one node.
     *
     * @param fence true if a node that lacks the transaction must refuse a late request for it
     */
    record Query(Ulid transaction, boolean fence) {}

    /** A transaction, or its outcome, at its node. */
    record Place(String node, State state) {}

    record Answer(Optional<Place> place) {}

    private static final MemberQuestion<Query, Answer> FIND =
            MemberQuestion.of(FrameType.TRANSACTION_FIND, Query.class, Answer.class);

    private final TransactionTable table;
    private final TransactionMembers members;

    TransactionSearch(TransactionTable table, TransactionMembers members) {
        this.table = table;
        this.members = members;
        members.questions.answer(
                FIND,
                query -> {
                    table.checkOpen();
                    if (query.fence) {
                        table.fence(query.transaction);
                    }
                    return new Answer(here(query.transaction));
                });
    }

    Optional<Place> here(Ulid id) {
        return table.find(id)
                .map(PreparedTransaction::state)
                .or(() -> table.outcome(id))
                .map(state -> new Place(members.self(), state));
    }

    /**
     * Asks the other nodes.
     *
     * @throws io.mpreg.api.MpregException UNAVAILABLE if none has it, and not all have answered
     */
    Optional<Place> elsewhere(Ulid id, boolean fence) {
        MemberAnswers<Answer> answers = members.askOthers(FIND, new Query(id, fence));
        Optional<Place> found =
                answers.stream()
                        .flatMap(answer -> answer.place.stream())
                        .min(Comparator.comparing(place -> place.state == State.ROLLED_BACK));
        if (found.isEmpty()) {
            members.requireAll(answers, Set.of());
        }
        return found;
    }
}
