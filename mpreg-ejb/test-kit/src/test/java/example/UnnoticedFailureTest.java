package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.lock.MpregDeposed;
import io.mpreg.api.lock.MpregElected;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregReplicas;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.test.HandlerFailure;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestNode;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** A failure on a worker thread reaches the test. */
@MpregTest
class UnnoticedFailureTest {
    private static IllegalStateException bug() {
        return new IllegalStateException("a bug");
    }

    @Singleton
    static class Buggy {
        @MpregConsumer(queue = "plain")
        @MpregReplicas(3)
        void plain(int number) {
            throw bug();
        }

        @MpregConsumer(queue = "staged", concurrency = 2)
        CompletionStage<Void> staged(int number) {
            return CompletableFuture.failedFuture(bug());
        }

        @MpregSubscribe("news")
        void hear(int number) {
            throw bug();
        }

        @MpregSubscribe("news")
        CompletionStage<Void> hearLater(int number) {
            return CompletableFuture.failedFuture(bug());
        }

        void observe(@Observes @OnTopic("news") Integer number) {
            throw bug();
        }

        @MpregSchedule(cron = "* * * * *")
        void tick() {
            throw bug();
        }
    }

    @Singleton
    static class Unfit {
        @MpregElected("chief")
        void begin() {
            throw bug();
        }

        @MpregDeposed("chief")
        void end() {}

        @MpregConsumer(queue = "first")
        void first(int number) {}

        @MpregConsumer(queue = "second")
        void second(int number) {}
    }

    private static void assertFailed(TestNode node, String... handlers) {
        List<HandlerFailure> failures = node.takeFailures();
        assertThat(failures).hasSameSizeAs(handlers);
        assertThat(failures.toString()).contains(handlers);
    }

    @Test
    @MpregTest(beans = Buggy.class)
    void theEndOfTheTestNamesTheMethodItsExceptionAndTheRemedy(MpregClient mpreg, TestNode node) {
        mpreg.queues().send("plain", 1);
        assertThat(mpreg.queues().deadLetters("plain", 9)).isEmpty();
        assertThatThrownBy(node::close)
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("Buggy.plain(int)", "takeFailures()")
                .cause()
                .hasMessage("a bug")
                .hasStackTraceContaining("Buggy.plain(");
    }

    @Test
    @MpregTest(beans = Buggy.class)
    void everyKindOfMethodIsWatched(MpregClient mpreg, TestNode node) {
        mpreg.queues().send("staged", 1);
        mpreg.topics().publish("news", 1);
        node.advance(Duration.ofMinutes(1));
        assertFailed(node, "staged(", "hear(", "hearLater(", "Buggy.observe", "tick(");

        mpreg.queues().send("plain", "no number");
        mpreg.topics().publish("news", "no number");
        assertFailed(node, "plain(", "hear(", "hearLater(", "Buggy.observe");
    }

    @Test
    @MpregTest(beans = Unfit.class, config = "mpreg.queue.max-queues=1")
    void aFailedLeaderAndARefusedRegistrationCount(TestNode node) {
        assertFailed(node, "Unfit.begin(", "the registration of consumer");
    }

    @Test
    void aSuccessfulRetryExcusesAnExceptionButNoAssertion(MpregClient mpreg, TestNode node) {
        mpreg.queues().send("jobs", "exception");
        mpreg.queues().send("jobs", "assertion");
        mpreg.queues()
                .consume(
                        "jobs",
                        String.class,
                        job -> {
                            if (job.attempt() == 1) {
                                assertThat(job.body()).isEqualTo("exception");
                                throw bug();
                            }
                            job.ack();
                        });
        node.advance(Duration.ofMinutes(1));
        assertThat(node.takeFailures())
                .singleElement()
                .extracting(HandlerFailure::cause)
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void onlyADeadLetterThatTheTestHasReadIsExcused(MpregClient mpreg, TestNode node) {
        for (String queue : List.of("read", "ignored")) {
            mpreg.queues().send(queue, 1);
            mpreg.queues()
                    .consume(
                            queue,
                            Integer.class,
                            job -> {
                                throw bug();
                            });
        }
        node.advance(Duration.ofHours(1));
        assertThat(mpreg.queues().deadLetters("read", 9)).hasSize(1);
        assertFailed(node, "queue ignored");
    }

    @Test
    void aFunctionAnswersWithItsExceptionButItsAssertionCounts(MpregClient mpreg, TestNode node) {
        Map<String, FunctionHandler> functions =
                Map.of(
                        "refuses",
                        call -> {
                            throw bug();
                        },
                        "asserts",
                        call -> {
                            throw new AssertionError();
                        },
                        "later",
                        call -> CompletableFuture.failedFuture(new AssertionError()));
        functions.forEach(
                (name, function) -> {
                    mpreg.rpc().register(FunctionSpec.named(name), function);
                    assertThatThrownBy(() -> mpreg.rpc().call(name))
                            .isInstanceOf(MpregException.class);
                });
        assertFailed(node, "function asserts", "function later");
    }

    @Test
    void aFloodOfFailuresIsCounted(MpregClient mpreg, TestNode node) {
        mpreg.topics()
                .subscribe(
                        "news",
                        Integer.class,
                        message -> {
                            throw bug();
                        });
        for (int i = 0; i < 20; i++) {
            mpreg.topics().publish("news", i);
        }
        assertThatThrownBy(node::close)
                .hasMessageContainingAll("the subscriber to news", "15 failures");
    }
}
