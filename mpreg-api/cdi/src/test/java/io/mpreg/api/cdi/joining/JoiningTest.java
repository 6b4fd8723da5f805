package io.mpreg.api.cdi.joining;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cache.MpregInvalidate;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Transactional;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Operations in a transaction, without an outbox. */
class JoiningTest extends TransactionFixture {

    @ApplicationScoped
    static class Prices {
        @Transactional
        @MpregInvalidate(region = "prices", key = "{name}")
        public void change(String name) {}

        @MpregInvalidate(region = "prices", key = "{name}")
        public void touch(String name) {}
    }

    @Test
    void everyKindOfOperationWaitsForTheCommit() throws Exception {
        Injected bean = start(JOIN);
        server.transaction.begin();
        assertThat(mpreg.queues().send("q", 1).awaitsCommit()).isTrue();
        assertThat(mpreg.queues().sendAsync("q", QueueMessage.of(2)))
                .isCompletedWithValueMatching(SendReceipt::awaitsCommit);
        assertThat(mpreg.queues().sendVia("a", 3).awaitsCommit()).isTrue();
        assertThat(mpreg.queues().sendViaAsync("b", QueueMessage.of(4), SendStrategy.FANOUT_ALL))
                .isCompleted();
        assertThat(mpreg.topics().publish("c", 5).awaitsCommit()).isTrue();
        assertThat(mpreg.topics().publishAsync(Publication.on("d"))).isCompleted();
        RpcRequest request = RpcRequest.of(Command.of("one", "f"));
        String id = mpreg.rpc().submit(request);
        assertThat(mpreg.rpc().submitAsync(request.requestId("r"))).isCompletedWithValue("r");
        bean.prices.invalidate("k");
        bean.prices.invalidatePattern("p.#");
        bean.prices.invalidateTag("t");
        mpreg.cache("prices").invalidateDependency("e");
        assertThat(atNode.delivered).isEmpty();
        server.transaction.commit();
        assertThat(atNode.delivered)
                .containsExactly(
                        "q 1",
                        "q 2",
                        "SEND_VIA a",
                        "SEND_VIA b",
                        "PUBLISH c",
                        "PUBLISH d",
                        "CALL " + id,
                        "CALL r",
                        "KEY k",
                        "PATTERN p.#",
                        "TAG t",
                        "DEPENDENCY e");
        assertThat(atNode.requests).endsWith("prepare 12", "commit");
    }

    @Test
    void aRollbackStoresNothing() throws Exception {
        start(JOIN);
        server.transaction.begin();
        mpreg.queues().send("q", 1);
        server.transaction.rollback();
        assertThat(atNode.requests).containsExactly("check q");
    }

    @Test
    void aFailedCommitDropsThePreparedOperations() throws Exception {
        start(JOIN);
        server.transaction.begin();
        mpreg.queues().send("q", 1);
        server.atFlush(
                () -> {
                    throw new IllegalStateException("constraint");
                });
        assertThatThrownBy(server.transaction::commit).hasRootCauseMessage("constraint");
        assertThat(atNode.requests).containsExactly("check q", "prepare 1", "rollback");
    }

    @Test
    void aSendDuringTheFlushJoins() throws Exception {
        start(JOIN);
        server.transaction.begin();
        mpreg.queues().send("q", 1);
        server.atFlush(() -> mpreg.queues().send("q", 2));
        server.atFlush(() -> assertThat(atNode.requests).endsWith("check q", "prepare 1"));
        server.transaction.commit();
        assertThat(atNode.delivered).containsExactly("q 1", "q 2");
    }

    @Test
    void aLargeTransactionIsPreparedInParts() throws Exception {
        start(JOIN);
        committed(() -> IntStream.range(0, 450).forEach(i -> mpreg.queues().send("q", i)));
        assertThat(atNode.requests)
                .containsSubsequence("prepare 200", "prepare 200", "prepare 50", "commit");
        assertThat(atNode.delivered).hasSize(450);
    }

    @Test
    void aSendFailsInATransactionThatIsMarkedForRollback() throws Exception {
        start(JOIN);
        server.transaction.begin();
        server.transaction.setRollbackOnly();
        assertSendFails(ErrorCode.CONFLICT, "marked for rollback", "IGNORE");
        mpreg.cache("prices").invalidate("k");
        server.transaction.rollback();
        assertThat(atNode.requests).isEmpty();
    }

    @Test
    void aSendFailsInsideTheTransactionWhileTheNodeIsAway() throws Exception {
        node.close();
        start(JOIN);
        server.transaction.begin();
        assertSendFails(ErrorCode.UNAVAILABLE, "no node");
    }

    @Test
    void aFailedAsynchronousSendPreventsTheCommit() throws Exception {
        start(JOIN);
        server.transaction.begin();
        assertThat(mpreg.topics().publishAsync(Publication.on("a..b"))).isCompletedExceptionally();
        assertThatThrownBy(server.transaction::commit).isInstanceOf(RollbackException.class);
    }

    @Test
    void aNodeThatLeavesBeforeTheCommitRollsItBack() throws Exception {
        start(JOIN);
        server.transaction.begin();
        mpreg.queues().send("q", 1);
        node.close();
        assertThatThrownBy(server.transaction::commit)
                .hasCauseInstanceOf(MpregUnavailableException.class);
    }

    @Test
    void aNodeThatMissesTheCommitGetsItLater() throws Exception {
        start(JOIN);
        atNode.failures.put("commit", ErrorCode.UNAVAILABLE);
        committed(() -> mpreg.queues().send("q", 1));
        assertThat(atNode.delivered).isEmpty();
        atNode.failures.clear();
        assertThat(atNode.awaitDelivery()).isEqualTo("q 1");
    }

    @Test
    void aFailedPreparationAfterTheCommitIsLogged() throws Exception {
        start(JOIN);
        server.transaction.begin();
        mpreg.queues().send("q", 1);
        node.close();
        server.end(Status.STATUS_COMMITTED);
        assertThat(log).anyMatch(line -> line.contains("may be lost"));
    }

    @Test
    void anUnknownOutcomeIsLeftToAnOperator() throws Exception {
        start(JOIN);
        server.transaction.begin();
        mpreg.queues().send("q", 1);
        server.end(Status.STATUS_UNKNOWN);
        assertThat(atNode.prepared).hasSize(1);
        assertThat(log).anyMatch(line -> line.contains("mpreg transaction commit"));
    }

    @Test
    void theMessageOverridesTheInjectionPointWhichOverridesTheKey() throws Exception {
        Injected bean = start(JOIN);
        Publication plain = Publication.on("t");
        assertThat(mpreg.topics().publish(plain).awaitsCommit()).isFalse();
        server.transaction.begin();
        assertThat(bean.ignoring.topics().publish(plain).awaitsCommit()).isFalse();
        assertThat(
                        bean.ignoring
                                .topics()
                                .publish(plain.transactions(TransactionMode.JOIN).payload(1))
                                .awaitsCommit())
                .isTrue();
        assertThat(
                        bean.joining
                                .topics()
                                .publish(plain.transactions(TransactionMode.IGNORE))
                                .awaitsCommit())
                .isFalse();
        bean.prices.put("k", 1);
        assertThat(bean.prices.invalidate("k")).isZero();
        assertThat(bean.pricesAtOnce.invalidate("k")).isOne();
    }

    @Test
    void anUnsetModeActsAtOnceAndWarnsOnce() throws Exception {
        Injected bean = start(Map.of());
        mpreg.topics().publish("t", 1);
        server.transaction.begin();
        assertThat(bean.joining.topics().publish("t", 1).awaitsCommit()).isTrue();
        assertThat(log).noneMatch(line -> line.contains("is not set"));
        assertThat(mpreg.topics().publish("t", 1).awaitsCommit()).isFalse();
        mpreg.topics().publish("t", 1);
        assertThat(log)
                .filteredOn(line -> line.contains("is not set"))
                .singleElement()
                .asString()
                .contains("JoiningTest.anUnsetModeActsAtOnceAndWarnsOnce");
    }

    @Test
    void ignoreDoesNotWarn() throws Exception {
        start(Map.of("mpreg.client.transactions", "IGNORE"));
        server.transaction.begin();
        assertThat(mpreg.topics().publish("t", 1).awaitsCommit()).isFalse();
        assertThat(log).noneMatch(line -> line.contains("transaction"));
    }

    @Test
    void anAnnotatedInvalidationJoinsTheTransactionOfItsMethod() throws Exception {
        Injected bean = start(JOIN, Prices.class);
        Prices prices = container.select(Prices.class).get();
        bean.prices.put("a", 1);
        server.transaction.begin();
        prices.change("a");
        server.transaction.rollback();
        assertThat(bean.prices.get("a")).contains(1);
        prices.change("b");
        assertThat(atNode.delivered).containsExactly("KEY b");
        prices.touch("a");
        assertThat(bean.prices.get("a")).isEmpty();
    }

    @Test
    void withoutJtaOperationsTakeEffectAtOnce() throws Exception {
        server.close();
        start(JOIN);
        assertThat(mpreg.topics().publish("t", 1).awaitsCommit()).isFalse();
        assertThat(log).anyMatch(line -> line.contains("is not available"));
    }

    @Test
    void aFutureEditionFailsTheDeploymentWithItsCode() {
        assertThatThrownBy(() -> start(Map.of("mpreg.client.compatibility", "0.7")))
                .hasMessageContaining("MPREG-2001: mpreg.client.compatibility is '0.7'");
    }

    @Test
    void aWrongModeIsNamed() throws Exception {
        start(Map.of("mpreg.client.transactions", "true"));
        assertSendFails(
                ErrorCode.BAD_CONFIGURATION,
                "mpreg.client.transactions is 'true'",
                "JOIN or IGNORE");
    }

    @Test
    void anOutboxNeedsAMode() throws Exception {
        start(Map.of("mpreg.client.outbox", "jdbc/app"));
        assertSendFails(ErrorCode.BAD_CONFIGURATION, "needs mpreg.client.transactions");
    }
}
