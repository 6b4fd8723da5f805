package io.mpreg.api.cdi.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Payload;
import io.mpreg.api.Registration;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.client.RegistrationHandle;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.config.IdentitySettings;
import io.mpreg.api.cdi.config.TransactionSettings;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.cdi.fake.Partial;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.client.ClientThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Registration and retries, with threads and time under the test's control. */
class NodeTrackerTest {

    private static final class SteppedThreads implements ClientThreads {
        private final Deque<Runnable> tasks = new ArrayDeque<>();
        private final Deque<Runnable> later = new ArrayDeque<>();
        private final List<Duration> delays = new ArrayList<>();
        private int refusals;
        private long now;
        private boolean closed;

        @Override
        public Executor callbacks() {
            return task -> {
                if (refusals > 0) {
                    refusals--;
                    throw new RejectedExecutionException("the executor is full");
                }
                tasks.add(task);
            };
        }

        @Override
        public Runnable after(Duration delay, Runnable action) {
            delays.add(delay);
            later.add(action);
            return () -> {};
        }

        @Override
        public long millis() {
            return now;
        }

        @Override
        public void close() {
            closed = true;
        }

        void runAll() {
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
        }

        void passTime() {
            while (!later.isEmpty()) {
                later.remove().run();
            }
            runAll();
        }
    }

    private final SteppedThreads threads = new SteppedThreads();
    private final NodeTracker node =
            new NodeTracker(
                    () ->
                            new Application(
                                    "app",
                                    new ApplicationSettings(
                                            Optional.empty(),
                                            Duration.ofMillis(1),
                                            Duration.ofMinutes(30),
                                            TransactionSettings.DEFAULTS,
                                            IdentitySettings.NONE,
                                            Edition.DEFAULT,
                                            false),
                                    threads,
                                    Runnable::run,
                                    Codecs.standard(getClass().getClassLoader())));

    @AfterEach
    void close() {
        node.close();
        assertThat(threads.closed).isTrue();
    }

    private static TrackedRegistration<Registration> function(String name) {
        return new TrackedRegistration<>(
                "function " + name,
                (client, id) -> client.rpc().register(FunctionSpec.named(name), context -> 1));
    }

    @Test
    void theDeclarationsOfOneSendShareOneBudget() {
        List<String> declared = new ArrayList<>();
        for (String group : List.of("first", "second", "third", "fourth")) {
            node.prerequisites()
                    .addConsumer(
                            Optional.empty(),
                            ConsumerSpec.of("orders").group(group),
                            (queues, consumer) -> {
                                declared.add(group);
                                threads.now += 2000;
                                return queues.consume(consumer, Payload.class, delivery -> {});
                            });
        }
        DeferredOperation send =
                new DeferredOperation.Send(
                        new Ulid(1, 1), "orders", QueueMessage.of(Payload.json("1")));
        try (MemoryNode here = MemoryNode.published("here")) {
            assertThatThrownBy(() -> node.prerequisites().allowCheck(send))
                    .isInstanceOf(MpregUnavailableException.class);

            assertThat(declared).containsExactly("first", "second");
            assertThat(here.registered()).isEmpty();
        }
    }

    @Test
    void aFailedRegistrationIsRetriedWithBackoff() {
        try (MemoryNode here = MemoryNode.published("here")) {
            Registration other =
                    here.client("other", Codecs.plain())
                            .rpc()
                            .register(FunctionSpec.named("taken"), context -> 2);
            node.registerLater(List.of(function("taken"), function("free")));
            threads.runAll();
            assertThat(here.registered()).containsExactly("function free", "function taken");
            for (int i = 0; i < 6; i++) {
                threads.passTime();
            }
            assertThat(threads.delays)
                    .extracting(Duration::toSeconds)
                    .containsExactly(1L, 2L, 4L, 8L, 16L, 30L, 30L);
            other.close();
            assertThat(here.registered()).containsExactly("function free");
            threads.passTime();
            assertThat(here.registered()).containsExactly("function free", "function taken");
            threads.passTime();
            assertThat(threads.later).isEmpty();
        }
    }

    @Test
    void aNodeThatIsNotCurrentIsAskedEverySecondAndHoldsBackNoOtherRegistration() {
        AtomicBoolean current = new AtomicBoolean();
        TrackedRegistration<Registration> defining =
                new TrackedRegistration<>(
                        "consumer",
                        (client, id) -> {
                            if (!current.get()) {
                                throw MpregException.of(
                                        ErrorCode.UNAVAILABLE,
                                        "not current",
                                        Map.of("queue", "mail", "retryAfterMs", 1000));
                            }
                            return client.rpc().register(FunctionSpec.named("late"), context -> 1);
                        });
        try (MemoryNode here = MemoryNode.published("here")) {
            node.registerLater(List.of(defining, function("free")));
            threads.runAll();
            threads.passTime();
            threads.passTime();
            assertThat(here.registered()).containsExactly("function free");
            assertThat(threads.delays).containsOnly(Duration.ofSeconds(1));

            current.set(true);
            threads.passTime();
            assertThat(here.registered()).containsExactly("function free", "function late");
        }
    }

    @Test
    void aFullExecutorOnlyDelaysTheRegistrationsAtEachNode() {
        try (MemoryNode first = MemoryNode.published("first")) {
            threads.refusals = 2;
            node.registerLater(List.of(function("f")));
            threads.passTime();
            assertThat(first.registered()).containsExactly("function f");
        }
        threads.runAll();

        threads.refusals = 2;
        try (MemoryNode next = MemoryNode.published("next")) {
            threads.passTime();
            assertThat(next.registered()).containsExactly("function f");
        }
    }

    @Test
    void aFullExecutorDoesNotEndTheRetriesOfARegistration() {
        try (MemoryNode here = MemoryNode.published("here")) {
            Registration other =
                    here.client("other", Codecs.plain())
                            .rpc()
                            .register(FunctionSpec.named("taken"), context -> 2);
            node.registerLater(List.of(function("taken")));
            threads.runAll();
            other.close();

            threads.refusals = 2;
            threads.passTime();

            assertThat(here.registered()).containsExactly("function taken");
        }
    }

    @Test
    void nothingRunsOnTheThreadThatPublishesANode() {
        node.registerLater(List.of(function("f")));
        threads.runAll();
        assertThat(threads.later).as("without a node there is nothing to try").isEmpty();
        try (MemoryNode here = MemoryNode.published("here")) {
            assertThat(here.registered()).isEmpty();
            threads.runAll();
            assertThat(here.registered()).containsExactly("function f");
        }
        assertThatThrownBy(node::client)
                .as("a node that was withdrawn is not used any more")
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
    }

    @Test
    void aClosedRegistrationDoesNotMoveToTheNextNode() {
        TrackedRegistration<Registration> tracked = function("f");
        try (MemoryNode first = MemoryNode.published("first")) {
            new RegistrationHandle<>(node, node.register(tracked)).close();
            assertThat(first.registered()).isEmpty();
        }
        try (MemoryNode second = MemoryNode.published("second")) {
            threads.runAll();
            assertThat(second.registered()).isEmpty();
        }
    }

    @Test
    void aFailedRegistrationIsTheCallersAndNotKept() {
        try (MemoryNode here = MemoryNode.published("here")) {
            node.register(function("f"));
            assertThatThrownBy(() -> node.register(function("f")))
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.CONFLICT));
            assertThat(here.registered()).containsExactly("function f");
        }
        try (MemoryNode next = MemoryNode.published("next")) {
            threads.runAll();
            assertThat(next.registered()).containsExactly("function f");
            assertThat(threads.later).isEmpty();
        }
    }

    @Test
    void onlyOneRegistrationWaitsForAnUnavailableNode() {
        List<String> asked = new ArrayList<>();
        List<TrackedRegistration<Registration>> all = new ArrayList<>();
        for (String name : List.of("first", "second")) {
            all.add(
                    new TrackedRegistration<>(
                            name,
                            (client, id) -> {
                                asked.add(name);
                                throw MpregException.of(ErrorCode.UNAVAILABLE, "no answer");
                            }));
        }
        try (MemoryNode here = MemoryNode.published("here")) {
            node.registerLater(all);
            threads.runAll();
            threads.passTime();
            assertThat(asked).containsExactly("first", "first");
            assertThat(here.registered()).isEmpty();
        }
    }

    @Test
    void aBadRequestIsNotRetried() {
        List<String> asked = new ArrayList<>();
        TrackedRegistration<Registration> wrong =
                new TrackedRegistration<>(
                        "wrong",
                        (client, id) -> {
                            asked.add("wrong");
                            throw MpregRequestException.field("onSlow", "not over a connection");
                        });
        try (MemoryNode here = MemoryNode.published("here")) {
            node.registerLater(List.of(wrong, function("right")));
            threads.runAll();
            assertThat(here.registered()).containsExactly("function right");
            assertThat(threads.later).isEmpty();
            assertThat(asked).hasSize(1);
        }
    }

    /** The methods of a consumer that its tracking needs. */
    @SuppressWarnings("UnusedMethod") // called by reflection through Partial
    private record Ending(String id, CompletionStage<Void> ended) {
        void close() {}
    }

    @Test
    void anAnnotatedConsumerReturnsWithItsRightButNotAfterADisconnection() {
        MpregException denial = MpregException.of(ErrorCode.FORBIDDEN, "a rule forbids it");
        AtomicBoolean denied = new AtomicBoolean();
        Deque<CompletableFuture<Void>> made = new ArrayDeque<>();
        TrackedRegistration<Consumer> consumer =
                new TrackedRegistration<>(
                        "consumer",
                        (client, id) -> {
                            if (denied.get()) {
                                throw denial;
                            }
                            made.add(new CompletableFuture<>());
                            return Partial.of(
                                    Consumer.class, new Ending("c", made.getLast().copy()));
                        });
        MemoryNode here = MemoryNode.published("here");
        try (here) {
            node.registerLater(List.of(consumer));
            threads.runAll();
            denied.set(true);
            made.getLast().completeExceptionally(denial);
            threads.passTime();
            assertThat(made).hasSize(1);

            denied.set(false);
            threads.passTime();
            assertThat(made).hasSize(2);

            made.getLast()
                    .completeExceptionally(MpregException.of(ErrorCode.CONFLICT, "disconnected"));
            threads.passTime();
            assertThat(made).hasSize(2);
        }
    }
}
