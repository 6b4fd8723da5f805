package io.mpreg.it.contract.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.mpreg.api.Attachment;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.workflow.Retry;
import io.mpreg.it.contract.Node;
import io.mpreg.it.probe.transactions.Script;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The rules of {@code JOIN} for producers and consumers. Each subclass deploys the probe with one
 * way to the node, with an outbox or without.
 */
public abstract class TransactionContract extends NodeFixture {

    static final Probe PROBE = new Probe("probe");

    private static final List<String> DEMARCATIONS = List.of("annotation", "ejb", "user");
    private static final List<String> CONSUMERS = List.of("annotation", "ejb");

    private final Attachment attachment;
    private final TestDatabase database;

    TransactionContract(Attachment attachment, TestDatabase database) {
        this.attachment = attachment;
        this.database = database;
    }

    @Test
    void aSendOutsideATransactionIsImmediate() {
        PROBE.run("none", id, "send").assertSucceeded();

        assertThat(sent(id)).isOne();
        assertThat(PROBE.get("attachment")).isEqualTo(attachment.name());
    }

    @Test
    void everyOperationTakesEffectWithTheCommit() {
        for (String by : DEMARCATIONS) {
            Receivers receivers = new Receivers(client, id + by);

            PROBE.run(
                            by,
                            id + by,
                            "persist send-everything pause-in-commit",
                            () -> {
                                flush(PROBE);
                                assertThat(receivers.seen()).as(by).isEmpty();
                            })
                    .assertSucceeded();

            eventually(
                    () ->
                            assertThat(receivers.seen())
                                    .as(by)
                                    .containsExactlyInAnyOrderElementsOf(Receivers.EVERYTHING));
            assertThat(database.rows(id + by)).isOne();
        }
    }

    @Test
    void theNodeHasTheMonitorsOfTheApplication() {
        boolean outbox = !getClass().getSimpleName().endsWith("PreparedIT");
        eventually(
                () -> {
                    String metrics = Node.get("/mpreg/metrics");
                    assertThat(metrics).contains("monitor=\"TillMonitor\",name=\"coins\"} 7");
                    if (outbox) {
                        assertThat(metrics).contains("monitor=\"outbox\"} 0", "state=\"refused\"}");
                    }
                });
    }

    @Test
    void anExceptionDropsEveryOperation() {
        assertDropped("throw");
    }

    @Test
    void aRollbackMarkDropsEveryOperation() {
        assertDropped("mark");
    }

    @Test
    void aCommitThatFailsDropsEveryOperation() {
        assertDropped("persist-too-long");
    }

    private void assertDropped(String lastStep) {
        Receivers receivers = new Receivers(client, id);
        for (String by : DEMARCATIONS) {
            Probe.Outcome outcome = PROBE.run(by, id, "send-everything persist " + lastStep);
            flush(PROBE);

            assertThat(outcome.completed())
                    .as(outcome.failure())
                    .startsWith("send-everything persist");
            assertThat(receivers.seen()).as(by).isEmpty();
            assertThat(database.rows(id)).as(by).isZero();
        }
        eventually(() -> assertThat(client.transactions().undecided(1)).isEmpty());
    }

    @Test
    void aSendAfterTheRollbackMarkIsRefused() {
        for (String by : DEMARCATIONS) {
            assertThat(PROBE.run(by, id, "persist mark send").failure())
                    .as(by)
                    .contains("MPREG-1409", "rollback");
        }
        flush(PROBE);
        assertThat(sent(id)).isZero();
    }

    @Test
    void theConsumerFindsTheProducersRow() {
        List<Long> found = new CopyOnWriteArrayList<>();
        client.queues().create(QueueSpec.named(id));
        client.queues()
                .consume(
                        id,
                        String.class,
                        delivery -> {
                            found.add(database.rows(id));
                            delivery.ack();
                        });
        for (int i = 1; i <= 5; i++) {
            int orders = i;
            PROBE.run("annotation", id, "send persist").assertSucceeded();
            eventually(() -> assertThat(found).hasSize(orders));
        }
        assertThat(found).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void anEntityCallbackSendsDuringTheCommit() {
        PROBE.run("annotation", id, "send-in-flush").assertSucceeded();
        PROBE.run("ejb", id, "send send-in-flush").assertSucceeded();

        awaitSent(id, 3);
    }

    @Test
    void aStartupBeanSendsWithItsCommit() {
        awaitSent("startup", 1);
    }

    @Test
    void whatAStartupBeanSendsReachesEveryDeclaredGroup() {
        for (String group : List.of("billing", "archive")) {
            awaitSent("startup-" + group, 1);
        }
    }

    @Test
    void theMessagesOfATransactionKeepTheirOrder() {
        PROBE.run("ejb", id, "send-ten").assertSucceeded();
        awaitSent(id, 10);

        List<Integer> received = new CopyOnWriteArrayList<>();
        client.queues()
                .consume(
                        ConsumerSpec.of(id).prefetch(1),
                        Integer.class,
                        (Delivery<Integer> delivery) -> {
                            received.add(delivery.body());
                            delivery.ack();
                        });
        eventually(() -> assertThat(received).containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8, 9));
    }

    @Test
    void aStreamGivesOffsetsOnlyToCommittedSendsInTheirOrder() {
        client.queues().create(QueueSpec.builder(id).retainTime(Duration.ofDays(1)).build());
        assertThat(PROBE.run("ejb", id, "send throw").failure()).contains(Script.CAUSE);
        PROBE.run(
                        "ejb",
                        id,
                        "send-ten pause-in-commit",
                        () -> {
                            flush(PROBE);
                            assertThat(retained()).isEmpty();
                        })
                .assertSucceeded();

        eventually(() -> assertThat(retained()).hasSize(10));
        assertThat(retained())
                .map(message -> tuple(message.offset(), message.payload().text()))
                .isEqualTo(IntStream.range(0, 10).mapToObj(n -> tuple((long) n, "" + n)).toList());
    }

    private List<StreamMessage> retained() {
        return client.queues().read(id, StreamPosition.FIRST, 100).messages();
    }

    @Test
    void theInboxDoesNotSwallowWhatASeekAsksForAgain() {
        eventually(
                () ->
                        assertThat(client.queues().info("replayed").flatMap(QueueInfo::stream))
                                .hasValueSatisfying(
                                        stream -> assertThat(stream.groups()).hasSize(1)));
        client.queues().send("replayed", id + "|persist");
        awaitEmpty("replayed");
        assertThat(database.rows(id)).isOne();

        client.queues().seek("replayed", "", StreamPosition.FIRST);

        awaitEmpty("replayed");
        assertThat(database.rows(id)).isEqualTo(2);
    }

    @Test
    void qualifierOptionNewTransactionAndCallsEscapeTheRollback() {
        Receivers receivers = new Receivers(client, id);

        Probe.Outcome outcome =
                PROBE.run(
                        "annotation",
                        id,
                        "send send-ignoring send-at-once send-in-new-transaction call send throw");
        flush(PROBE);

        assertThat(outcome.failure()).contains(Script.CAUSE);
        assertThat(receivers.seen()).containsExactly("send", "send", "send", "call");
    }

    @Test
    void aSagaStartsWithTheCommitAndNotAfterARollback() {
        assertThat(PROBE.run("ejb", id, "saga-refuse throw").completed()).isEqualTo("saga-refuse");
        PROBE.run(
                        "annotation",
                        id,
                        "saga-succeed pause-in-commit",
                        () -> {
                            flush(PROBE);
                            assertThat(client.rpc().status(id)).isEmpty();
                        })
                .assertSucceeded();

        awaitNotes(id, "a", "b", "succeed", "SUCCEEDED booking a");
        assertThat(database.rows(id)).isEqualTo(2);
    }

    @Test
    void aStepOfPlainJpaCodeCommitsOnceAlthoughACheckedExceptionEndsItsFirstTry() {
        PROBE.run("user", id, "persist").assertSucceeded();
        client.rpc()
                .submit(RpcRequest.of(Command.of("pay", "saga.pay", id).retry(Retry.attempts(2))));

        eventually(() -> assertThat(database.rows(id + " settled")).isOne());
        flush(PROBE);
        assertThat(database.rows(id + " payment")).isOne();
        awaitSent(id, 1);
    }

    @Test
    void theValueOfAStepIsEncodedAfterJpaHasFlushed() {
        client.rpc().submit(RpcRequest.of(Command.of("file", "saga.file", id)).requestId(id));

        eventually(() -> assertThat(client.rpc().result(id)).isPresent());
        assertThat(client.rpc().result(id).orElseThrow().result("file").as(Object.class))
                .isEqualTo(List.of(id));
        assertThat(database.rows(id)).isOne();
    }

    @Test
    void aSagaIsCompensatedAfterItsRetriesOrARefusal() {
        String refused = newId();
        PROBE.run("ejb", id, "saga-fail").assertSucceeded();
        PROBE.run("none", refused, "saga-refuse").assertSucceeded();

        awaitNotes(
                id,
                "a",
                "b",
                "fail",
                "fail",
                "undo booking b",
                "undo booking a",
                "COMPENSATED booking a failure java.io.FileNotFoundException");
        awaitNotes(
                refused,
                "a",
                "b",
                "refuse",
                "undo booking b",
                "undo booking a",
                "COMPENSATED booking a refusal Declined");
        assertThat(PROBE.run("none", newId(), "call-refusing").failure())
                .contains("MpregRefusalException", Script.CAUSE);
    }

    private void awaitNotes(String queue, String... notes) {
        awaitSent(queue, notes.length);
        assertThat(client.queues().browse(queue, 100))
                .map(note -> note.payload().text().replace("\"", ""))
                .containsExactly(notes);
    }

    @Test
    void aConsumerAcknowledgesAfterItsCommit() {
        for (String queue : CONSUMERS) {
            client.queues().send(queue, id + queue + "|persist send pause-in-commit");

            PROBE.duringPause(
                    () -> {
                        flush(PROBE);
                        assertThat(stats(queue).inFlight()).as(queue).isOne();
                        assertThat(sent(id + queue)).as(queue).isZero();
                    });

            awaitEmpty(queue);
            assertThat(database.rows(id + queue)).isOne();
            awaitSent(id + queue, 1);
        }
    }

    @Test
    void everyFailureOfAConsumerUndoesItsWorkAndBringsTheMessageBack() {
        for (String queue : CONSUMERS) {
            for (String failure : List.of("throw", "throw-checked", "mark", "persist-too-long")) {
                String job = newId();
                client.queues()
                        .send(
                                queue,
                                job + "|persist send " + failure + "|persist persist send send");
                awaitEmpty(queue);

                assertThat(database.rows(job)).as(queue + " " + failure).isEqualTo(2);
                awaitSent(job, 2);
            }
        }
    }

    @Test
    void theDeadLetterNamesTheRootCause() {
        for (String queue : CONSUMERS) {
            assertThat(lastError(queue, "throw")).contains(Script.CAUSE);
            assertThat(lastError(queue, "throw-checked")).contains(Script.CAUSE);
            assertThat(lastError(queue, "mark")).containsIgnoringCase("rollback");
            assertThat(lastError(queue, "persist-too-long")).containsIgnoringCase("too long");
        }
        assertThat(lastError("requires-new", "persist-too-long")).containsIgnoringCase("too long");
        assertThat(database.rows(id)).isZero();
    }

    private String lastError(String queue, String failure) {
        Ulid message = client.queues().send(queue, id + "|persist " + failure).messageId();
        eventually(
                () ->
                        assertThat(client.queues().deadLetter(queue, message))
                                .as(queue + " " + failure)
                                .isPresent());
        DeadLetter dead = client.queues().deadLetter(queue, message).orElseThrow();
        assertThat(dead.attempts()).isEqualTo(2);
        assertThat(dead.lastError())
                .doesNotContain("TransactionalException", "EJBException", "EJBTransaction");
        return dead.lastError();
    }

    /**
     * Holds a consumer beyond the timeout of its queue. This takes seconds, so few subclasses call
     * it.
     */
    void assertSlowConsumerRunsOnce() {
        eventually(
                () ->
                        assertThat(
                                        client.queues()
                                                .info("slow")
                                                .map(info -> info.settings().ackTimeout()))
                                .contains(Duration.ofSeconds(1)));
        assertThat(client.queues().info("slow").orElseThrow().settings())
                .returns(5, QueueSettings::maxRetries)
                .returns(7, QueueSettings::maxDepth);
        client.queues().send("slow", id + "|persist pause|persist");

        PROBE.duringPause(
                () ->
                        throughout(
                                Duration.ofMillis(2_200),
                                () -> assertThat(stats("slow").delivered()).isOne()));

        awaitEmpty("slow");
        assertThat(stats("slow").acknowledged()).isOne();
        assertThat(database.rows(id)).isOne();
    }
}
