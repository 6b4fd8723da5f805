package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A workflow of annotated beans that takes weeks. */
@MpregTest(beans = WorkflowTest.Subscriptions.class)
@Tag("slow")
class WorkflowTest {

    @ApplicationScoped
    static class Subscriptions {
        private final List<String> diary = new CopyOnWriteArrayList<>();
        private final Set<String> down = ConcurrentHashMap.newKeySet();
        @Inject MpregClient mpreg;

        /** Opens an account, and charges the card after a trial of 14 days. */
        String subscribe(String card) {
            Command open =
                    Command.of("open", "accounts.open")
                            .compensate("accounts.close", Ref.to("open"));
            Command charge =
                    Command.of("charge", "bank.charge", card)
                            .delay(Duration.ofDays(14))
                            .retry(Retry.attempts(3).backoff(Duration.ofDays(1)));
            return mpreg.rpc()
                    .submit(
                            RpcRequest.inOrder(open, charge)
                                    .onEnd(EndTarget.queue("subscriptions")));
        }

        @MpregFunction("accounts.open")
        int open() {
            diary.add("open");
            return 7;
        }

        @MpregFunction("accounts.close")
        void close(int account) throws IOException {
            reach("accounts");
            diary.add("close " + account);
        }

        @MpregFunction("bank.charge")
        void charge(String card) throws IOException {
            diary.add("charge");
            reach("bank");
            if (card.equals("expired")) {
                throw new MpregRefusalException("CardDeclined", "the card has expired");
            }
        }

        @MpregConsumer(queue = "subscriptions")
        void ended(RpcResult result) {
            diary.add(result.state().name());
        }

        private void reach(String service) throws IOException {
            if (down.contains(service)) {
                throw new ConnectException(service + " is down");
            }
        }

        Set<String> down() {
            return down;
        }

        List<String> diary() {
            return diary;
        }
    }

    @Inject Subscriptions shop;
    @Inject MpregClient mpreg;

    @Test
    void theCardIsChargedWhenTheTrialEnds(TestNode node) {
        shop.subscribe("valid");
        node.advance(Duration.ofDays(14).minusSeconds(1));
        assertEquals(List.of("open"), shop.diary());

        node.advance(Duration.ofSeconds(1));
        assertEquals(List.of("open", "charge", "SUCCEEDED"), shop.diary());
    }

    @Test
    void aChargeIsTriedAgainAfterOneDayAndAfterTwoMore(TestNode node) {
        Instant start = node.now();
        shop.down().add("bank");
        String id = shop.subscribe("valid");
        node.advance(Duration.ofDays(16));
        WorkflowStatus.Call charge = mpreg.rpc().status(id).orElseThrow().step("charge").call();
        assertEquals(Optional.of(start.plus(Duration.ofDays(17))), charge.dueAt());

        shop.down().clear();
        node.advance(Duration.ofDays(1));
        assertEquals(List.of("open", "charge", "charge", "charge", "SUCCEEDED"), shop.diary());
    }

    @Test
    void aRefusalIsNotTriedAgainAndClosesTheAccount(TestNode node) {
        String id = shop.subscribe("expired");
        node.advance(Duration.ofDays(14));

        assertEquals(List.of("open", "charge", "close 7", "COMPENSATED"), shop.diary());
        RpcResult result = mpreg.rpc().result(id).orElseThrow();
        assertEquals("CardDeclined", result.outcomes().get("charge").error().orElseThrow().type());
    }

    @Test
    void aCancellationDuringTheTrialClosesTheAccount(TestNode node) {
        String id = shop.subscribe("valid");
        node.advance(Duration.ofDays(3));
        mpreg.rpc().cancel(id);
        node.advance(Duration.ofDays(30));

        assertEquals(List.of("open", "close 7", "CANCELLED"), shop.diary());
    }

    @Test
    void aCompensationThatKeepsFailingWaitsForAnOperator(TestNode node) {
        shop.down().add("accounts");
        String id = shop.subscribe("expired");
        node.advance(Duration.ofDays(14).plusHours(1));
        assertTrue(mpreg.rpc().status(id).orElseThrow().info().stuck());

        shop.down().clear();
        mpreg.rpc().retry(id);
        node.settle();
        assertEquals(List.of("open", "charge", "close 7", "COMPENSATED"), shop.diary());
    }
}
