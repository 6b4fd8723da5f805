package io.mpreg.api.cdi.joining;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.cdi.fake.FakeServer;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.wire.rpc.SignalIds;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The sends of a method with {@code @Retry}, all of whose tries share one transaction. */
class RetriedSendsTest extends TransactionFixture {

    /**
     * Fault Tolerance's interceptor at its standard priority, with three tries. An interrupt stands
     * for its time-out.
     */
    @Interceptor
    @Retry
    @Priority(4010)
    static class ThreeTries {
        @AroundInvoke
        Object around(InvocationContext call) throws Exception {
            for (int tries = 1; ; tries++) {
                try {
                    Object result = call.proceed();
                    return Thread.interrupted() ? "fallback" : result;
                } catch (IllegalStateException e) {
                    if (call.getMethod().isAnnotationPresent(Fallback.class)) {
                        return "fallback";
                    }
                    if (tries == 3) {
                        throw e;
                    }
                }
            }
        }
    }

    @ApplicationScoped
    static class Shipping {
        @Inject MpregClient mpreg;
        private int tries;

        @Retry
        @Fallback
        public String shipTooLate() {
            mpreg.queues().send("labels", "late");
            Thread.currentThread().interrupt();
            return "shipped";
        }

        @Transactional
        public void once(Callable<?> work) throws Exception {
            work.call();
        }

        @Retry
        @Transactional
        public void retried(Callable<?> work) throws Exception {
            work.call();
        }

        @Retry
        @Fallback
        public String shipInVain() {
            mpreg.queues().send("labels", "in vain");
            throw new IllegalStateException("the carrier is busy");
        }

        @Retry
        public void ship(int failures) {
            mpreg.queues().send("labels", ++tries);
            if (tries <= failures) {
                throw new IllegalStateException("the carrier is busy");
            }
        }
    }

    private Shipping shipping(boolean outbox) {
        start(outbox ? OUTBOX : JOIN, Shipping.class, ThreeTries.class);
        return container.select(Shipping.class).get();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3", "0.5"})
    void inOtherEditionsTheSendsOfAllTriesCommit(String edition) throws Exception {
        start(
                Map.of("mpreg.client.compatibility", edition, "mpreg.client.transactions", "JOIN"),
                Shipping.class,
                ThreeTries.class);

        committed(() -> container.select(Shipping.class).get().ship(1));

        assertThat(List.of(atNode.awaitDelivery(), atNode.awaitDelivery()))
                .containsExactly("labels 1", "labels 2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheTryThatSucceedsSends(boolean outbox) throws Exception {
        Shipping shipping = shipping(outbox);

        committed(
                () -> {
                    mpreg.queues().send("labels", "before");
                    shipping.ship(2);
                    mpreg.queues().send("labels", "after");
                });

        assertThat(List.of(atNode.awaitDelivery(), atNode.awaitDelivery(), atNode.awaitDelivery()))
                .containsExactly("labels \"before\"", "labels 3", "labels \"after\"");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallerThatCommitsAfterTheLastTryHasFailedSendsOnlyThatOne(boolean outbox)
            throws Exception {
        Shipping shipping = shipping(outbox);

        committed(
                () -> {
                    assertThatThrownBy(() -> shipping.ship(3)).hasMessage("the carrier is busy");
                    mpreg.queues().send("labels", "by hand");
                });

        assertThat(List.of(atNode.awaitDelivery(), atNode.awaitDelivery()))
                .containsExactly("labels 3", "labels \"by hand\"");
        assertThat(log)
                .filteredOn(line -> line.contains("are withdrawn"))
                .singleElement()
                .asString()
                .contains("Shipping.ship(int)");
    }

    @Test
    void theTriesOfOneCallRepeatTheIdsOfTheirSignals() throws Exception {
        Shipping shipping = shipping(false);
        List<Optional<String>> ids = new ArrayList<>();
        SignalIds.Call call =
                SignalIds.of(Edition.of("0.5"), ConsumerSpec.of("payments")).enter("message");
        try {
            SignalIds.send("order", "paid", ids::add);
            shipping.retried(
                    () -> {
                        SignalIds.send("order", "paid", ids::add);
                        if (ids.size() < 4) {
                            throw new IllegalStateException("busy");
                        }
                        return true;
                    });
            SignalIds.send("order", "paid", ids::add);
        } finally {
            SignalIds.leave(call);
        }

        assertThat(ids).map(ids::indexOf).containsExactly(0, 1, 1, 1, 4);
    }

    private Shipping withOrders(String edition) throws Exception {
        server.sql("CREATE TABLE ORDERS (ID INT)");
        start(
                Map.of(
                        "mpreg.client.compatibility",
                        edition,
                        "mpreg.client.transactions",
                        "JOIN",
                        "mpreg.client.outbox",
                        FakeServer.DATA_SOURCE),
                Shipping.class,
                ThreeTries.class);
        return container.select(Shipping.class).get();
    }

    /** Inserts the order, sends and throws, unless the order exists. */
    private Callable<?> order(Exception failure) {
        return () -> {
            if (!server.sql("SELECT ID FROM ORDERS").isEmpty()) {
                return true;
            }
            server.sql("INSERT INTO ORDERS VALUES (1)");
            mpreg.queues().send("labels", 1);
            throw failure;
        };
    }

    private void assertOrderAndLabel() throws Exception {
        committed(() -> mpreg.queues().send("labels", 2));
        assertThat(server.sql("SELECT ID FROM ORDERS")).containsExactly("1");
        assertThat(List.of(atNode.awaitDelivery(), atNode.awaitDelivery()))
                .containsExactly("labels 1", "labels 2");
        assertThat(log).noneMatch(line -> line.contains("withdrawn"));
    }

    @ParameterizedTest
    @CsvSource({"0.4,false", "0.4,true", "0.5,false", "0.5,true"})
    void anExceptionThatIsNotRetriedCommitsRowAndMessage(String edition, boolean retried)
            throws Exception {
        Shipping shipping = withOrders(edition);
        Callable<?> work = order(new Exception("declined"));

        assertThatThrownBy(retried ? () -> shipping.retried(work) : () -> shipping.once(work))
                .hasMessage("declined");

        assertOrderAndLabel();
    }

    @Test
    void anIdempotentMethodKeepsTheMessageOfItsRow() throws Exception {
        withOrders("0.5").retried(order(new IllegalStateException("busy")));

        assertOrderAndLabel();
    }

    @Test
    void aWithdrawalThatFailsRollsBackAndLogsItsCause() throws Exception {
        Shipping shipping = withOrders("0.4");
        committed(() -> mpreg.queues().send("labels", 0));
        atNode.awaitDelivery();
        server.sql(
                "CREATE TABLE PINS (SEQ BIGINT, CONSTRAINT PINNED FOREIGN KEY (SEQ) REFERENCES MPREG_OUTBOX)");

        shipping.retried(
                () -> {
                    try {
                        return order(new IllegalStateException("busy")).call();
                    } finally {
                        server.sql("INSERT INTO PINS SELECT MAX(SEQ) FROM MPREG_OUTBOX");
                    }
                });

        assertThat(server.sql("SELECT ID FROM ORDERS")).isEmpty();
        assertThat(log)
                .anyMatch(line -> line.contains("cannot be withdrawn") && line.contains("PINNED"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTryThatHasThrownSendsNothingBesideItsFallback(boolean outbox) throws Exception {
        Shipping shipping = shipping(outbox);

        committed(() -> mpreg.queues().send("labels", shipping.shipInVain()));

        assertThat(atNode.awaitDelivery()).isEqualTo("labels \"fallback\"");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLastTryThatHasTimedOutSendsNothingBesideItsFallback(boolean outbox) throws Exception {
        Shipping shipping = shipping(outbox);
        committed(() -> mpreg.queues().send("labels", shipping.shipTooLate()));
        assertThat(atNode.awaitDelivery()).isEqualTo("labels \"fallback\"");
    }
}
