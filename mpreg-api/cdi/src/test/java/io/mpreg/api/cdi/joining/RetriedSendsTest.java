package io.mpreg.api.cdi.joining;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.junit.jupiter.params.ParameterizedTest;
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
    void aCallerThatCommitsAfterTheLastTryHasFailedSendsNoneOfThem(boolean outbox)
            throws Exception {
        Shipping shipping = shipping(outbox);

        committed(
                () -> {
                    assertThatThrownBy(() -> shipping.ship(3)).hasMessage("the carrier is busy");
                    mpreg.queues().send("labels", "by hand");
                });

        assertThat(atNode.awaitDelivery()).isEqualTo("labels \"by hand\"");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLastTryThatHasTimedOutSendsNothingBesideItsFallback(boolean outbox) throws Exception {
        Shipping shipping = shipping(outbox);
        committed(() -> mpreg.queues().send("labels", shipping.shipTooLate()));
        assertThat(atNode.awaitDelivery()).isEqualTo("labels \"fallback\"");
    }
}
