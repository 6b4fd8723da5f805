package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.test.TestNode;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The failures that cost no attempt, and who waits for them. */
@Tag("slow")
class FreeFailuresTest {

    /** Fault Tolerance, for which the test decides. */
    @Interceptor
    @CircuitBreaker
    @Priority(4010)
    public static class Breaker {
        @Inject Partners partners;

        @AroundInvoke
        Object around(InvocationContext call) throws Exception {
            if (partners.down) {
                partners.refused.add(call.getParameters()[0]);
                throw new CircuitBreakerOpenException();
            }
            return call.proceed();
        }
    }

    @Singleton
    public static class Partners {
        final List<Integer> done = new CopyOnWriteArrayList<>();
        final List<Object> refused = new CopyOnWriteArrayList<>();
        volatile boolean down = true;
    }

    @Singleton
    public static class Guarded {
        @Inject Partners partners;

        @MpregConsumer(queue = "own")
        @MpregSubscribe("own")
        @MpregFunction("own")
        @CircuitBreaker
        public void call(int order) {
            partners.done.add(order);
        }

        @CircuitBreaker
        public void observe(@Observes @OnTopic("observed") Integer order) {
            partners.done.add(order);
        }
    }

    @Singleton
    public static class Shop {
        @Inject Partners partners;
        @Inject Guarded guarded;
        @Inject MpregClient mpreg;

        @MpregConsumer(queue = "mixed")
        @MpregSubscribe("mixed")
        @MpregFunction("mixed")
        public void mixed(int order) {
            if (order % 10 == 0) {
                guarded.call(order);
            } else {
                partners.done.add(order);
            }
        }

        @MpregConsumer(queue = "locked")
        @MpregLocked("stock.{article}")
        public void locked(int article) {
            partners.done.add(article);
        }

        @MpregConsumer(queue = "upstream")
        public void forward(String queue) {
            mpreg.queues().send(queue, queue);
        }
    }

    private TestNode node;
    private Partners partners;

    private void start(String edition) {
        node =
                TestNode.start(
                        Map.of("mpreg.client.compatibility", edition),
                        Breaker.class,
                        Partners.class,
                        Guarded.class,
                        Shop.class);
        partners = node.bean(Partners.class);
    }

    @AfterEach
    void stop() {
        var unused = node.takeFailures();
        node.close();
    }

    private void send(String queue, int count) {
        IntStream.range(0, count).forEach(order -> node.client().queues().send(queue, order));
    }

    private void recover() {
        partners.down = false;
        node.advance(Duration.ofMinutes(2));
    }

    private List<DeadLetter> dead(String queue) {
        return node.client().queues().deadLetters(queue, 100);
    }

    @ParameterizedTest
    @CsvSource({"0.3, 10", "0.4, 0", "0.5, 0"})
    void theBreakerOfOnePartnerStallsNobody(String edition, int dead) {
        start(edition);
        send("mixed", 100);
        node.advance(Duration.ofMinutes(1));
        assertThat(partners.done).hasSize(90);
        recover();
        assertThat(partners.done).hasSize(100 - dead);
        assertThat(dead("mixed")).hasSize(dead);
    }

    @Test
    void inTheNewestEditionABreakerBehindTheBodyCostsAttempts() {
        start("0.5");
        node.client().queues().configure(QueueSpec.builder("mixed").maxRetries(1).build());
        send("mixed", 1);
        node.advance(Duration.ofMinutes(1));
        assertThat(partners.refused).hasSize(2);
        assertThat(
                        node.client()
                                .queues()
                                .deadLetterException("mixed", dead("mixed").get(0).messageId())
                                .map(ExceptionText::type))
                .contains(CircuitBreakerOpenException.class.getName());
    }

    private WorkflowStatus.Call stepAfterAnHour(String function) {
        RpcClient rpc = node.client().rpc();
        Command step = Command.of("a", function, 0).retry(Retry.attempts(3));
        rpc.submit(RpcRequest.of(step).requestId("r"));
        node.advance(Duration.ofHours(1));
        return rpc.status("r").orElseThrow().step("a").call();
    }

    @Test
    void soItDoesForAStep() {
        start("0.5");

        assertThat(stepAfterAnHour("mixed").failures()).isEqualTo(3);
        assertThat(partners.refused).hasSize(3);
    }

    @Test
    void soDoesALostProviderBehindTheBodyOfARegisteredStep() {
        start("0.5");
        RpcClient rpc = node.client().rpc();
        rpc.register(
                FunctionSpec.named("inner"),
                call -> {
                    partners.refused.add(0);
                    throw MpregException.of(ErrorCode.PROVIDER_UNREACHABLE, "no database");
                });
        rpc.register(FunctionSpec.named("outer"), call -> rpc.call("inner"));

        assertThat(stepAfterAnHour("outer").failures()).isEqualTo(3);
        assertThat(partners.refused).hasSize(3);
    }

    @Test
    void aStepWaitsForItsOwnBreaker() {
        start("0.5");

        assertThat(stepAfterAnHour("own").failures()).isZero();
        recover();

        assertThat(partners.done).containsExactly(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4", "0.5"})
    void aConsumerPausesForItsOwnBreaker(String edition) {
        start(edition);
        send("own", 3);
        node.advance(Duration.ofMinutes(2));
        assertThat(partners.refused).containsOnly(0);
        recover();
        assertThat(partners.done).containsExactly(0, 1, 2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"own; [0, 1, 2]", "observed; [0, 1, 2]", "mixed; [1, 2]"})
    void aPlainSubscriberIsRepeatedOnlyIfItsBodyHasNotBegun(String topic, String done) {
        start("0.4");
        List.of(0, 1, 2).forEach(order -> node.client().topics().publish(topic, order));
        node.advance(Duration.ofSeconds(1));
        recover();
        assertThat(partners.done).hasToString(done);
    }

    @Test
    void messagesWaitForTheirLockWhileOthersPass() {
        start("0.4");
        FencedLock held = node.client().locks().acquire("stock.1", Duration.ZERO);
        List.of(1, 1, 1, 2).forEach(article -> node.client().queues().send("locked", article));
        node.advance(Duration.ofSeconds(45));
        assertThat(partners.done).containsExactly(2);
        node.advance(Duration.ofMinutes(10));
        held.close();
        recover();
        assertThat(partners.done).containsExactly(2, 1, 1, 1);
    }

    @Test
    void aMessageWaitsForRoomInAnotherQueue() {
        start("0.4");
        node.client().queues().create(QueueSpec.builder("full").maxDepth(1).build());
        send("full", 1);
        node.client().queues().send("upstream", "full");
        node.advance(Duration.ofMinutes(5));
        node.client().queues().purge("full");
        recover();
        assertThat(node.client().queues().browse("full", 9)).hasSize(1);
    }

    @Test
    void aMessageDoesNotWaitForRoomInItsOwnQueue() {
        start("0.4");
        node.client().queues().configure(QueueSpec.builder("upstream").maxDepth(1).build());
        node.client().queues().send("upstream", "upstream");
        recover();
        assertThat(dead("upstream")).hasSize(1);
    }

    @Test
    void manyWaitingMessagesMakeNoStormOfCalls() {
        start("0.4");
        IntStream.range(0, 100).forEach(any -> node.client().queues().send("mixed", 0));
        node.advance(Duration.ofSeconds(10));
        assertThat(partners.refused).hasSizeBetween(101, 110 + 10 * 20);
    }
}
