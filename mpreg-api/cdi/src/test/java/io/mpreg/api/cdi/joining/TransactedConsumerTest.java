package io.mpreg.api.cdi.joining;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.wire.rpc.EndIds;
import io.mpreg.wire.transaction.RepeatIds;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Singleton;
import jakarta.transaction.Status;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/**
 * Consumer methods in the transaction that MPREG begins. Every delivery here has the same message
 * id.
 */
class TransactedConsumerTest extends TransactionFixture {

    @Singleton
    static class Billing {
        DeliveryListener<Integer> work;

        @Transactional
        @MpregConsumer(queue = "orders")
        public void bill(Delivery<Integer> order) throws Exception {
            work.onDelivery(order);
        }
    }

    @Singleton
    static class Apart {
        @Transactional(Transactional.TxType.REQUIRES_NEW)
        @MpregConsumer(queue = "a")
        public void fresh(int order) {}

        @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
        @MpregConsumer(queue = "a")
        public void none(int order) {}

        @MpregTransactions(TransactionMode.IGNORE)
        @MpregConsumer(queue = "a")
        public void ignoring(int order) {}

        @MpregConsumer(queue = "a")
        public CompletionStage<Integer> later(int order) {
            return CompletableFuture.completedFuture(order);
        }
    }

    @Singleton
    static class BeanManaged {
        UserTransaction own;

        @MpregConsumer(queue = "a")
        public void manual(int order) {}
    }

    @Singleton
    static class Delegating {
        Callable<?> work;

        @MpregConsumer(queue = "orders")
        public void bill(int order) throws Exception {
            work.call();
        }
    }

    private void startBilling() throws Exception {
        server.sql("CREATE TABLE INVOICES (ID INT)");
        start(OUTBOX, Billing.class);
        node.awaitRegistration();
    }

    /** Delivers to a method that writes an invoice first, and returns the settlement. */
    private String deliver(DeliveryListener<Integer> then) throws Exception {
        container.select(Billing.class).get().work =
                order -> {
                    server.sql("INSERT INTO INVOICES VALUES (1)");
                    then.onDelivery(order);
                };
        return deliver();
    }

    private String deliver() throws Exception {
        node.queues.deliver("orders", Payload.json("1"));
        return node.queues.awaitSettlement();
    }

    private void assertOnlyARedeliveryDoesTheWork() throws Exception {
        assertThat(server.sql("SELECT ID FROM INVOICES")).isEmpty();
        assertThat(deliver(order -> {})).isEqualTo("ack 1");
        assertThat(server.sql("SELECT ID FROM INVOICES")).hasSize(1);
    }

    @Test
    void aRedeliveryIsAcknowledgedWithoutRepeatingTheWork() throws Exception {
        startBilling();
        assertThat(deliver(order -> mpreg.queues().send("mail", 7))).isEqualTo("ack 1");
        assertThat(deliver()).isEqualTo("ack 1");
        assertThat(server.sql("SELECT ID FROM INVOICES")).hasSize(1);
        assertThat(atNode.awaitDelivery()).isEqualTo("mail 7");
    }

    @Test
    void aWorkflowsEndIsProcessedOnceWhicheverMessageBringsIt() throws Exception {
        startBilling();
        List<Long> processed = new CopyOnWriteArrayList<>();
        List<String> runs = List.of("first", "first", "second");
        for (int i = 0; i < runs.size(); i++) {
            node.queues.messageId = new Ulid(1, i);
            node.queues.headers =
                    Headers.of(
                            RepeatIds.HEADER,
                            EndIds.header(
                                    node.queues.messageId,
                                    "order",
                                    runs.get(i),
                                    WorkflowState.SUCCEEDED));
            assertThat(deliver(end -> processed.add(end.messageId().low()))).isEqualTo("ack 1");
        }
        // Somebody passes the last one on, with its headers.
        node.queues.messageId = new Ulid(1, 9);
        deliver(copy -> processed.add(copy.messageId().low()));

        assertThat(processed).containsExactly(0L, 2L, 9L);
    }

    @Test
    void aStreamsMessageIsProcessedOnceInEachEpoch() throws Exception {
        startBilling();
        List<Long> processed = new CopyOnWriteArrayList<>();
        for (long epoch : new long[] {1, 1, 2, 2, 1}) {
            node.queues.epoch = epoch;
            assertThat(deliver(order -> processed.add(order.epoch()))).isEqualTo("ack 1");
        }
        node.queues.epoch = 0;
        deliver(order -> processed.add(order.epoch()));

        assertThat(processed).containsExactly(1L, 2L, 0L);
        assertThat(server.sql("SELECT RECEIVER FROM MPREG_INBOX WHERE RECEIVER <> '#mark'"))
                .containsExactlyInAnyOrder("orders#1", "orders#2", "orders");
    }

    @Test
    void aRedrivenMessageCountsForTheEpochInWhichItDied() throws Exception {
        startBilling();
        List<String> processed = new CopyOnWriteArrayList<>();
        node.queues.epoch = 3;
        deliver(order -> processed.add("first delivery"));
        node.queues.epoch = 0;
        for (String died : List.of("1", "2", "2", "3", "no number")) {
            node.queues.headers = Headers.of("mpreg.epoch", died);
            assertThat(deliver(order -> processed.add(died))).isEqualTo("ack 1");
        }

        assertThat(processed).containsExactly("first delivery", "1", "2", "no number");
    }

    @Test
    void aCheckedExceptionRollsBack() throws Exception {
        startBilling();
        assertThat(
                        deliver(
                                order -> {
                                    throw new IOException(
                                            "cannot print", new IllegalStateException("no paper"));
                                }))
                .isEqualTo("nack 1 cannot print: no paper");
        assertOnlyARedeliveryDoesTheWork();
    }

    @Test
    void aRollbackMarkBringsTheMessageBack() throws Exception {
        startBilling();
        assertThat(deliver(order -> server.transaction.setRollbackOnly()))
                .startsWith("nack")
                .contains("marked for rollback");
        assertOnlyARedeliveryDoesTheWork();
    }

    @Test
    void aFailedCommitNamesItsRootCauseDespiteAnEarlyAcknowledgement() throws Exception {
        startBilling();
        DeliveryListener<Integer> work =
                order -> {
                    order.ack();
                    server.atFlush(
                            () -> {
                                throw new IllegalStateException(
                                        "flush", new SQLException("duplicate key"));
                            });
                };
        assertThat(deliver(work))
                .startsWith("nack 1")
                .contains("could not commit", "duplicate key");
        assertOnlyARedeliveryDoesTheWork();
    }

    @Test
    void workThatTheDatabaseHasRolledBackSilentlyBringsTheMessageBack() throws Exception {
        startBilling();
        DeliveryListener<Integer> work =
                order -> {
                    server.sql("ROLLBACK");
                    server.sql("INSERT INTO INVOICES VALUES (2)");
                };
        assertThat(deliver(work)).startsWith("nack").contains("was aborted by the database");
        assertOnlyARedeliveryDoesTheWork();
    }

    @Test
    void aRejectionByTheMethodRollsBack() throws Exception {
        startBilling();
        assertThat(deliver(order -> order.nack("later"))).isEqualTo("nack 1 later");
        assertOnlyARedeliveryDoesTheWork();
    }

    @Test
    void theStartLineNamesTheMethodsThatRunApart() throws Exception {
        start(JOIN, Billing.class, Apart.class, BeanManaged.class);
        assertThat(log)
                .filteredOn(line -> line.contains("joins JTA"))
                .singleElement()
                .asString()
                .containsSubsequence(
                        "fresh",
                        "REQUIRES_NEW",
                        "ignoring",
                        "IGNORE",
                        "later",
                        "stage",
                        "none",
                        "NOT_SUPPORTED",
                        "manual",
                        "UserTransaction")
                .doesNotContain("Billing");
    }

    @Test
    void aMethodThatTurnsOutToBeginATransactionRunsApart() throws Exception {
        start(JOIN, Delegating.class);
        node.awaitRegistration();
        container.select(Delegating.class).get().work =
                () -> {
                    committed(() -> mpreg.queues().send("q", 1));
                    return null;
                };
        assertThat(deliver()).isEqualTo("release 1");
        assertThat(deliver()).isEqualTo("ack 1");
        assertThat(atNode.delivered).containsExactly("q 1");
    }

    @Test
    void withoutJoinNoTransactionIsBegun() throws Exception {
        start(Map.of(), Delegating.class);
        node.awaitRegistration();
        container.select(Delegating.class).get().work =
                () ->
                        assertThat(server.transaction.getStatus())
                                .isEqualTo(Status.STATUS_NO_TRANSACTION);
        assertThat(deliver()).isEqualTo("ack 1");
    }

    @Test
    void theTransactionMayLastAsLongAsTheMethodAndTheThreadGetsItsDefaultBack() throws Exception {
        startBilling();
        deliver();
        assertThat(server.timeouts).containsSubsequence(30 * 60 + 1, 0);
    }
}
