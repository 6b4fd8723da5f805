package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Sender;
import io.mpreg.api.lock.LockInfo;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.api.queue.MpregQueue;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The span of {@link MpregLocked}. */
@MpregTest(beans = {LockedMethodsTest.Depot.class, LockedMethodsTest.Inner.class})
public class LockedMethodsTest {

    @Singleton
    public static class Depot {
        @Inject
        @MpregQueue("counted")
        Sender<String> counted;

        @Transactional
        @MpregLocked(value = "parcel.{id}", waitFor = "1s")
        public void count(String id, Runnable work) {
            counted.send(id);
            work.run();
        }
    }

    @Singleton
    public static class Inner {
        @MpregLocked(value = "parcel.{id}", waitFor = "0", ttl = "1m")
        public CompletionStage<?> later(String id, CompletionStage<?> work) {
            return work;
        }
    }

    private static List<String> held(TestNode node) {
        return node.client().locks().list().stream().map(LockInfo::lock).toList();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void theLockLastsAsLongAsTheCallersTransaction(boolean commit, Depot depot, TestNode node)
            throws Exception {
        UserTransaction transaction = node.bean(UserTransaction.class);
        transaction.begin();
        depot.count("7", () -> {});
        depot.count("7", () -> {});
        assertThat(held(node)).containsExactly("parcel.7");

        if (commit) {
            transaction.commit();
        } else {
            transaction.rollback();
        }
        assertThat(held(node)).isEmpty();
    }

    @Test
    void aNestedCallSharesTheLockUntilItsStageEnds(Depot depot, Inner inner, TestNode node) {
        CompletableFuture<Boolean> work = new CompletableFuture<>();
        String id = "ü *".repeat(200);
        depot.count(id, () -> inner.later(id, work));

        assertThatThrownBy(() -> inner.later(id, work)).hasMessageContaining("raise waitFor");

        work.complete(true);
        node.settle();
        assertThat(held(node)).isEmpty();
    }

    @Test
    void aTransactionWhoseLockIsLostRollsBack(Depot depot, TestNode node) {
        depot.count("6", () -> {});

        assertThatThrownBy(() -> depot.count("7", () -> node.takeOver("parcel.7")))
                .hasStackTraceContaining("was lost");
        assertThat(node.client().queues().browse("counted", 9)).hasSize(1);
    }

    @Test
    void anExceptionReleasesTheLock(Depot depot, TestNode node) {
        assertThatThrownBy(
                        () ->
                                depot.count(
                                        "7",
                                        () -> {
                                            throw new IllegalStateException("torn");
                                        }))
                .hasMessage("torn");
        assertThat(held(node)).isEmpty();
    }

    @Test
    void aRevokedLockLastsItsTimeToLive(Inner inner, TestNode node) {
        inner.later("7", new CompletableFuture<>());
        Instant start = node.now();
        node.takeOver("parcel.7");

        assertThat(Duration.between(start, node.now())).isGreaterThan(Duration.ofSeconds(11));
    }

    @Test
    void whatFollowsAStageFindsTheLockFree(Inner inner, TestNode node) {
        CompletableFuture<Boolean> work = new CompletableFuture<>();
        CompletionStage<List<String>> next = inner.later("7", work).thenApply(done -> held(node));
        work.complete(true);
        node.settle();

        assertThat(next).isCompletedWithValue(List.of());
    }
}
