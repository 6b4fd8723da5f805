package io.mpreg.api.cdi.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Attachment;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.cdi.fake.Partial;
import io.mpreg.api.topic.Subscription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrackedRegistrationTest {

    private final List<String> registered = new ArrayList<>();

    private record Registered(String id, List<String> registered) implements Registration {
        @Override
        public void close() {
            registered.remove(id);
        }
    }

    private static AttachedNode reached() {
        return new AttachedNode(
                Partial.of(MpregClient.class, new Object()), Attachment.SHARED, Optional.empty());
    }

    private TrackedRegistration<Registration> tracked() {
        return new TrackedRegistration<>(
                "it",
                (client, id) -> {
                    String name = id.map(known -> known + "+").orElse("first");
                    registered.add(name);
                    return new Registered(name, registered);
                });
    }

    @Test
    void itMovesToTheNextNodeAndKeepsItsId() {
        TrackedRegistration<Registration> tracked = tracked();
        AttachedNode first = reached();
        assertThat(tracked.registerWith(first, at -> true)).isTrue();
        assertThat(tracked.registerWith(first, at -> true)).isTrue();
        assertThat(registered).containsExactly("first");
        assertThat(tracked.registerWith(reached(), at -> true)).isTrue();
        assertThat(registered).containsExactly("first+");
    }

    @Test
    void aReplacedNodeIsIgnored() {
        TrackedRegistration<Registration> tracked = tracked();
        AttachedNode first = reached();
        AttachedNode second = reached();
        tracked.registerWith(second, second::isSame);
        assertThat(tracked.registerWith(first, second::isSame)).isFalse();
        assertThat(registered).containsExactly("first");
        assertThat(tracked.isAt(second)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"UNAVAILABLE, 1", "FORBIDDEN, 4"})
    void thoseWhoWaitForAnAttemptShareItsOutage(ErrorCode code, int expected) throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        CompletableFuture<Void> answer = new CompletableFuture<>();
        TrackedRegistration<Registration> tracked =
                TrackedRegistration.ofDeclaration(
                        "a group",
                        client -> {
                            attempts.incrementAndGet();
                            answer.join();
                            throw MpregException.of(code, "not now");
                        });
        AttachedNode node = reached();
        List<FutureTask<Boolean>> senders = new ArrayList<>();
        List<Object> blockers = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            senders.add(new FutureTask<>(() -> tracked.registerWith(node, node::isSame)));
            blockers.add(startUntilParked(senders.get(i)));
        }

        answer.complete(null);

        for (FutureTask<Boolean> sender : senders) {
            assertThatThrownBy(sender::get).cause().hasMessageContaining("not now");
        }
        assertThat(attempts).hasValue(expected);
        assertThat(blockers)
                .as("the test kit lets time pass only beside a wait for a future")
                .hasOnlyElementsOfType(ForkJoinPool.ManagedBlocker.class);
    }

    private static Object startUntilParked(Runnable work) throws InterruptedException {
        Thread thread = new Thread(work);
        thread.start();
        Object blocker = null;
        while (blocker == null) {
            assertThat(thread.isAlive()).isTrue();
            Thread.sleep(1);
            blocker = LockSupport.getBlocker(thread);
        }
        return blocker;
    }

    @Test
    void aClosedRegistrationIsNotRepeated() {
        TrackedRegistration<Registration> tracked = tracked();
        tracked.registerWith(reached(), at -> true);
        assertThat(tracked.end(registration -> true)).isTrue();
        assertThat(tracked.end(registration -> true)).isFalse();
        tracked.close();
        assertThat(tracked.registerWith(reached(), at -> true)).isTrue();
        assertThat(registered).containsExactly("first");
    }

    @Test
    void closingDuringRegistrationTakesEffectAfterIt() {
        List<TrackedRegistration<Registration>> self = new ArrayList<>();
        TrackedRegistration<Registration> tracked =
                new TrackedRegistration<>(
                        "it",
                        (client, id) -> {
                            registered.add("x");
                            self.get(0).close();
                            return new Registered("x", registered);
                        });
        self.add(tracked);
        tracked.registerWith(reached(), at -> true);
        assertThat(tracked.isOpen()).isFalse();
        assertThat(registered).isEmpty();
    }

    /** The subscription methods that the test needs. */
    @SuppressWarnings("UnusedMethod") // called by reflection through Partial
    private record Ends(CompletableFuture<Void> stage) {
        String id() {
            return "s";
        }

        CompletionStage<Void> ended() {
            return stage;
        }

        boolean unsubscribe() {
            stage.complete(null);
            return true;
        }
    }

    @Test
    void aRegistrationEndedByItsNodeIsNotRepeated() {
        List<CompletableFuture<Void>> stages = new ArrayList<>();
        TrackedRegistration<Subscription> tracked =
                new TrackedRegistration<>(
                        "it",
                        (client, id) -> {
                            stages.add(new CompletableFuture<>());
                            Ends ends = new Ends(stages.get(stages.size() - 1));
                            return Partial.of(Subscription.class, ends);
                        });
        tracked.registerWith(reached(), at -> true);
        // A subscription ends normally when its node is replaced, and moves to the next node.
        tracked.registerWith(reached(), at -> true);
        assertThat(stages).hasSize(2);
        assertThat(stages.get(0)).isCompleted();
        assertThat(tracked.ended().toCompletableFuture()).isNotDone();
        MpregException why = MpregException.of(ErrorCode.LIMIT_REACHED, "too slow");
        stages.get(1).completeExceptionally(why);
        assertThat(tracked.isOpen()).isFalse();
        assertThat(tracked.ended().toCompletableFuture())
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCause(why);
        tracked.registerWith(reached(), at -> true);
        assertThat(stages).hasSize(2);
    }

    @Test
    void detachingSendsNoRequest() {
        TrackedRegistration<Registration> tracked = tracked();
        tracked.registerWith(reached(), at -> true);
        tracked.detach();
        assertThat(tracked.isOpen()).isFalse();
        assertThat(registered).containsExactly("first");
        tracked.registerWith(reached(), at -> true);
        assertThat(registered).containsExactly("first");
    }
}
