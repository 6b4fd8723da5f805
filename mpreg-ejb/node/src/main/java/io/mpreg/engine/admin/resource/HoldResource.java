package io.mpreg.engine.admin.resource;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.queue.spi.client.HoldSummary;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.name.NameGrammar;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The messages that transactions hold in a queue, and the end of those whose coordinator has lost
 * its disk. Every member is asked, because holds stay at a node that has lost the queue's home.
 */
final class HoldResource {
    private static final Paging HOLDS =
            Paging.by("heldAt", "transaction", "node").searching("coordinator");

    private final Step<List<Row>> listing;
    private final Step<Boolean> coordinating;
    private final Step<Integer> committing;
    private final Step<Integer> rollingBack;

    HoldResource(MemberSteps steps) {
        listing = steps.add("holds", Row.TYPE.list(), HoldResource::own);
        coordinating = steps.add("coordinates", FieldTypes.FLAG, HoldResource::coordinates);
        committing =
                steps.add("commit hold", FieldTypes.INTEGER, in -> endOwn(in, HoldOutcome.COMMIT));
        rollingBack =
                steps.add(
                        "roll hold back",
                        FieldTypes.INTEGER,
                        in -> endOwn(in, HoldOutcome.ROLLBACK));
    }

    Row list(Inquiry in) {
        MemberAnswers<List<Row>> all = listing.everywhere(in);
        return HOLDS.page(in, all.stream().flatMap(List::stream), all.silent());
    }

    private static List<Row> own(Inquiry in) {
        String queue = in.text("queue");
        NameGrammar.checkQueue(queue);
        if (!in.permissions().seesQueue(queue)) {
            in.permissions().authorize(Action.BROWSE, queue);
        }
        return in.node().queues().holds().list(queue).stream().map(one -> row(in, one)).toList();
    }

    private static Row row(Inquiry in, HoldSummary hold) {
        return new Row()
                .with("transaction", hold.id().transaction().toString())
                .with("coordinator", hold.id().node())
                .with("node", in.nodeId())
                .with("messages", hold.messages())
                .with("heldAt", Instant.ofEpochMilli(hold.since()));
    }

    Row commit(Inquiry in) {
        return end(in, committing);
    }

    Row rollBack(Inquiry in) {
        return end(in, rollingBack);
    }

    private Row end(Inquiry in, Step<Integer> ending) {
        String transaction = authorized(in).toString();
        MemberAnswers<List<Row>> all = listing.everywhere(in);
        Fields hold =
                all.stream()
                        .flatMap(List::stream)
                        .map(Fields::of)
                        .filter(row -> row.text("transaction").equals(transaction))
                        .findAny()
                        .orElseThrow(() -> all.notFound("hold", transaction));
        checkAbandoned(in, transaction, hold.text("coordinator"));
        MemberAnswers<Integer> ended = ending.everywhere(in);
        return new Row()
                .with("messages", ended.stream().mapToInt(Integer::intValue).sum())
                .with("unanswered", ended.silent());
    }

    /* A coordinator that still has the transaction could decide the other way. */
    private void checkAbandoned(Inquiry in, String transaction, String coordinator) {
        Map<String, Boolean> answers = coordinating.everywhere(in).byNode();
        Optional<String> node = answers.keySet().stream().filter(answers::get).findAny();
        if (node.isPresent()) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "node '"
                            + node.get()
                            + "' still has transaction "
                            + transaction
                            + ", and ends its holds itself; decide it under /transactions if nobody else will",
                    Map.of("node", node.get()));
        }
        if (!answers.containsKey(coordinator)
                && in.node()
                        .cluster()
                        .filter(all -> all.standing().nodes().contains(coordinator))
                        .isPresent()) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "node '"
                            + coordinator
                            + "' may still have transaction "
                            + transaction
                            + ", and does not answer; start it, or forget it if it is gone for good",
                    Map.of("node", coordinator));
        }
    }

    private static boolean coordinates(Inquiry in) {
        return in.node().hasTransaction(authorized(in));
    }

    private static int endOwn(Inquiry in, HoldOutcome outcome) {
        return in.await(in.node().queues().holds().end(in.text("queue"), authorized(in), outcome));
    }

    /** Returns the request's transaction, if the caller may end its holds. */
    private static Ulid authorized(Inquiry in) {
        NameGrammar.checkQueue(in.text("queue"));
        in.permissions().authorize(Action.ADMINISTER, in.text("queue"));
        return in.given().ulid("transaction");
    }
}
