package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.gate.Caller;
import io.mpreg.wire.monitor.CommitReport;
import io.mpreg.wire.monitor.CommitReport.Loss;
import io.mpreg.wire.monitor.CommitReport.Mark;
import io.mpreg.wire.monitor.ForgottenWork;
import io.mpreg.wire.monitor.ForgottenWork.Kind;
import io.mpreg.wire.monitor.ForgottenWork.Sent;
import io.mpreg.wire.monitor.ForgottenWork.Subject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster's record of forgotten commits, and the repair from a stream. */
class ForgottenCommitsTest extends RestFixture {
    private static final Instant NOON = Instant.parse("2025-12-31T12:00:00Z");
    private static final String LIST = "/forgotten-commits/shop";
    private static final String REDELIVER = "POST " + LIST + "/redeliver";

    private static final String RANGE = "POST /queues/orders/groups/redeliver {'group':'billing',";

    private int pages;

    private List<Mark> report(Caller by, Optional<Mark> mark, Optional<Loss> loss) {
        var monitor = nodes.node(at).sessions().detached(by).client().monitor();
        return nodes.await(
                ((CommitReport.Receiver) monitor).commits(new CommitReport("shop", mark, loss)));
    }

    private Loss loss(List<ForgottenWork> work) {
        return new Loss("P" + ++pages, Optional.of(NOON), NOON.plusSeconds(pages), false, work);
    }

    private void report(List<ForgottenWork> work) {
        report(CLIENT, Optional.empty(), Optional.of(loss(work)));
    }

    private static ForgottenWork work(Subject subject) {
        return new ForgottenWork(
                subject, "Billing.bill", NOON, List.of(new Sent("m", "SEND mail")), 1);
    }

    private static ForgottenWork work(Delivery<?> delivery, Optional<Long> offset) {
        return work(
                new Subject(
                        Kind.STREAM,
                        delivery.messageId().toString(),
                        "orders",
                        "billing",
                        Optional.of("k"),
                        offset,
                        delivery.epoch()));
    }

    private static ForgottenWork work(Delivery<?> delivery) {
        return work(delivery, Optional.of(delivery.offset().getAsLong()));
    }

    private static ForgottenWork message(String queue) {
        return work(
                new Subject(Kind.QUEUE, "id", queue, "", Optional.of("k"), Optional.empty(), 0));
    }

    /** Returns the deliveries that a group gets now. */
    private List<Delivery<Integer>> consume(String group) {
        List<Delivery<Integer>> got = new ArrayList<>();
        var consumer =
                nodes.client(at)
                        .queues()
                        .<Integer>consume(
                                ConsumerSpec.of("orders").group(group).from(StreamPosition.FIRST),
                                Integer.class,
                                delivery -> {
                                    assertThat(delivery.body()).isNotNull();
                                    got.add(delivery);
                                    delivery.ack();
                                });
        pass(2000);
        consumer.close();
        return got;
    }

    private List<Delivery<Integer>> fillStream(int replicas, int messages) {
        send(201, "PUT /queues/orders {'retainMs':86400000,'replicas':" + replicas + "}");
        pass(2000);
        for (int i = 0; i < messages; i++) {
            var unused =
                    nodes.client(at)
                            .queues()
                            .sendAsync(
                                    "orders",
                                    QueueMessage.of(i)
                                            .orderingKey("k")
                                            .guarantee(Guarantee.EXACTLY_ONCE));
        }
        assertThat(consume("archive")).hasSize(messages);
        return consume("billing");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void onlyTheNamedMessagesComeAgainToTheirGroupOnceAndInOrder(int replicas) {
        start("a", "b", "c");
        nodes.settle();
        List<Delivery<Integer>> first = fillStream(replicas, 6);
        at = "b";
        report(List.of(work(first.get(4)), message("mail")));
        report(List.of(work(first.get(1)), work(first.get(2))));

        assertThat(send(200, REDELIVER + " {'dryRun':true}").rows("groups"))
                .singleElement()
                .satisfies(group -> assertThat(group.number("sends")).isEqualTo(3));
        assertThat(consume("billing")).isEmpty();
        assertThat(send(200, REDELIVER + " {'group':'archive'}").rows("groups")).isEmpty();
        assertThat(send(200, REDELIVER).rows("groups").get(0).number("redelivered")).isEqualTo(3);
        assertThat(send(200, REDELIVER).rows("groups")).isEmpty();
        if (replicas > 1) {
            nodes.kill("a");
            pass(20_000);
        }

        List<Delivery<Integer>> again = consume("billing");
        assertThat(again).extracting(Delivery::body).containsExactly(1, 2, 4);
        assertThat(again.get(0).messageId()).isEqualTo(first.get(1).messageId());
        assertThat(again.get(0).headers().get(Headers.EPOCH))
                .contains(Long.toString(first.get(1).epoch()));
        assertThat(consume("archive")).isEmpty();
        assertThat(only("/forgotten-commits").number("redelivered")).isEqualTo(3);
    }

    @Test
    void aListOfIdsChoosesAmongTheMessagesAndAnEmptyOneChoosesNone() {
        start("a");
        List<Delivery<Integer>> first = fillStream(1, 3);
        report(List.of(work(first.get(0)), work(first.get(1))));

        assertThat(send(200, REDELIVER + " {'ids':[]}").rows("groups")).isEmpty();
        send(
                200,
                REDELIVER
                        + " {'ids':['%s','%s']}"
                                .formatted(first.get(1).messageId(), first.get(2).messageId()));

        assertThat(consume("billing")).extracting(Delivery::body).containsExactly(1);
    }

    @Test
    void aMessageIsFoundByItsIdAndNoOtherTakesItsPlace() {
        start("a");
        List<Delivery<Integer>> first = fillStream(1, 4);
        Subject known = work(first.get(0)).subject();
        Subject forged =
                new Subject(
                        Kind.STREAM,
                        "01KDVDNA000000000000000000",
                        "orders",
                        "billing",
                        Optional.empty(),
                        known.offset(),
                        known.epoch());
        report(
                List.of(
                        work(first.get(1), Optional.of(2L)),
                        work(first.get(3), Optional.empty()),
                        work(forged)));

        assertThat(send(200, REDELIVER).rows("groups").get(0).number("gone")).isEqualTo(1);
        assertThat(consume("billing")).extracting(Delivery::body).containsExactly(1, 3);
    }

    @Test
    void aMessageIsFoundByAnIdThatIsAHash() {
        start("a");
        fillStream(1, 1);
        Ulid hash = new Ulid(177_400_000_000_000L << 16, 1);
        var unused =
                nodes.client(at).queues().sendAsync("orders", QueueMessage.of(7).messageId(hash));
        report(List.of(work(consume("billing").getFirst(), Optional.empty())));

        assertThat(send(200, REDELIVER).rows("groups").getFirst().number("gone")).isZero();
        assertThat(consume("billing")).extracting(Delivery::body).containsExactly(7);
    }

    @Test
    void aGroupThatWasMovedSinceGetsNothing() {
        start("a");
        report(List.of(work(fillStream(1, 2).get(0))));
        send(200, "POST /queues/orders/groups/seek {'group':'billing','from':'FIRST'}");
        assertThat(consume("billing")).hasSize(2);

        assertThat(send(200, REDELIVER).rows("groups").get(0).number("moved")).isEqualTo(1);
        assertThat(consume("billing")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aRangeComesAgainPageByPageInItsEpochWithoutWhatIsStillDue(int replicas) {
        start("a", "b", "c");
        nodes.settle();
        List<Delivery<Integer>> first = fillStream(replicas, 210);
        send(200, "POST /queues/orders/messages {'payload':210}");
        at = "b";

        assertThat(send(200, RANGE + "'from':{'offset':2},'dryRun':true}").rows("messages"))
                .hasSize(200);
        assertThat(send(200, RANGE + "'from':{'offset':2}}").number("next")).isEqualTo(202);
        assertThat(send(200, RANGE + "'from':{'offset':202}}").number("next")).isEqualTo(211);

        List<Delivery<Integer>> again = new ArrayList<>(consume("billing"));
        assertThat(again.removeIf(one -> one.offset().equals(OptionalLong.of(210)))).isTrue();
        assertThat(again)
                .extracting(Delivery::messageId)
                .isEqualTo(first.stream().skip(2).map(Delivery::messageId).toList());
        assertThat(again.getFirst().headers().get(Headers.EPOCH))
                .contains(Long.toString(first.getFirst().epoch()));
        assertThat(consume("archive")).hasSize(1);
    }

    @Test
    void idsAndAnEndNarrowARangeAndAMissingGroupIsNotCreated() {
        start("a");
        List<Delivery<Integer>> first = fillStream(1, 4);
        String ids =
                "'ids':['%s','%s']".formatted(first.get(1).messageId(), first.get(3).messageId());

        assertThat(send(200, RANGE + "'from':'FIRST','before':3," + ids + "}").number("next"))
                .isEqualTo(3);
        assertThat(send(200, RANGE + "'from':'NEXT'}").rows("messages")).isEmpty();
        send(404, RANGE.replace("billing", "biling") + "'from':'FIRST'}");
        send(400, RANGE + "'from':'yesterday'}");

        assertThat(consume("billing")).extracting(Delivery::body).containsExactly(1);
    }

    @Test
    void theAlertLastsOnEveryNodeUntilTheListThatWasSeenIsDismissed() {
        start("a", "b", "c");
        nodes.settle();
        Loss loss = loss(List.of(message("mail")));
        report(CLIENT, Optional.empty(), Optional.of(loss));
        report(CLIENT, Optional.empty(), Optional.of(loss));
        nodes.kill("a");
        at = "b";
        pass(120_000);
        assertThat(get("/alerts?filter=forgotten").rows("items"))
                .singleElement()
                .satisfies(
                        alert ->
                                assertThat(alert.text("message"))
                                        .contains(
                                                "between 2025-12-31T12:00:00Z and 2025-12-31T12:00:01Z",
                                                "names 1 of their messages"));

        report(List.of(message("mail")));
        send(409, "DELETE " + LIST + "?reports=1");
        send(200, "DELETE " + LIST + "?reports=2");
        pass(60_000);
        assertThat(get("/alerts?filter=forgotten").rows("items")).isEmpty();
        send(404, "GET " + LIST);
    }

    @Test
    void beyondItsRoomAReportOnlyWidensTheSpan() {
        start("a");
        List<ForgottenWork> page = Collections.nCopies(100, message("q".repeat(500)));
        IntStream.range(0, 150).forEach(i -> report(page));

        RestObject summary = only("/forgotten-commits");
        assertThat(summary.number("messages")).isBetween(10_000.0, 14_000.0);
        assertThat(summary.get("unnamed")).isEqualTo(true);
        assertThat(Instant.parse(summary.text("until"))).isEqualTo(NOON.plusSeconds(150));
    }

    @Test
    void eachServersLastMarkIsKeptUntilALossExplainsIt() {
        start("a");
        Mark old = new Mark("A".repeat(16), 1, NOON, "one", "");
        Mark next = new Mark("A".repeat(16), 9, NOON.plusSeconds(60), "one", "");
        Mark other = new Mark("B".repeat(16), 1, NOON, "two", "");
        List.of(old, other, next)
                .forEach(mark -> report(CLIENT, Optional.of(mark), Optional.empty()));

        assertThat(report(CLIENT, Optional.empty(), Optional.empty())).containsExactly(next, other);
        assertThat(report(user("eve", "mpreg-client"), Optional.empty(), Optional.empty()))
                .isEmpty();
        report(List.of());
        assertThat(report(CLIENT, Optional.empty(), Optional.empty())).containsExactly(next);
    }

    @Test
    void aReaderSeesAndRedeliversOnlyWithTheRightsOnTheQueue() {
        keys.put("mpreg.transport.secured", "true");
        start("a");
        caller = user("ada", "mpreg-admin");
        report(List.of(work(fillStream(1, 1).get(0)), message("wages")));
        send("PUT /rules/r {'text':'deny browse on wages to user:olga'}");
        send("PUT /rules/s {'text':'deny administer on orders to user:olga'}");

        caller = OPERATOR;
        assertThat(column(LIST, "source")).containsExactly("orders");
        send(403, REDELIVER);
        send(403, RANGE + "'from':'FIRST'}");
        assertThat(consume("billing")).isEmpty();
    }
}
