package io.mpreg.client.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.client.ClientThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class LeaderFollowerTest {

    private final ByHand threads = new ByHand();
    private final LeaderFollower leader = new LeaderFollower(threads);
    private final InlineEligibility quick = new InlineEligibility();
    private final List<String> done = new ArrayList<>();
    private int replacements;

    /** Threads that run when the test says so. */
    private static final class ByHand implements ClientThreads {
        private final ArrayDeque<Runnable> callbacks = new ArrayDeque<>();
        private final ArrayDeque<Runnable> timers = new ArrayDeque<>();
        private long nanos;
        private boolean shares = true;

        @Override
        public Executor callbacks() {
            return callbacks::add;
        }

        @Override
        public Runnable after(Duration delay, Runnable action) {
            timers.add(action);
            return () -> timers.remove(action);
        }

        @Override
        public boolean sharesConnections() {
            return shares;
        }

        @Override
        public long millis() {
            return nanos / 1_000_000;
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void close() {}

        void passes(long millis) {
            nanos += millis * 1_000_000;
            Runnable timer = timers.poll();
            if (timer != null) {
                timer.run();
            }
        }

        void settle() {
            Runnable callback;
            while ((callback = callbacks.poll()) != null) {
                callback.run();
            }
        }
    }

    private void begin() {
        leader.begin(
                () -> {
                    replacements++;
                    return true;
                });
    }

    private void prove() {
        for (int i = 0; i < 100; i++) {
            quick.took(10);
        }
    }

    @Test
    void onlyQuickCallbacksRunOnTheReaderThread() {
        begin();
        leader.run(() -> done.add("early"), quick);
        assertThat(leader.work()).isTrue();
        assertThat(done).isEmpty();
        threads.settle();
        assertThat(done).containsExactly("early");
        prove();
        leader.run(() -> done.add("quick"), quick);
        assertThat(done).containsExactly("early");
        assertThat(leader.work()).isTrue();
        assertThat(done).containsExactly("early", "quick");
        assertThat(threads.callbacks).isEmpty();
    }

    @Test
    void itProvesItselfOnThreadsForCallbacks() {
        begin();
        for (int i = 0; i < 100; i++) {
            leader.run(() -> {}, quick);
            leader.work();
            threads.settle();
        }
        assertThat(quick.isQuick()).isTrue();
        quick.took(2_000_000);
        assertThat(quick.isQuick()).isTrue();
        for (int i = 0; i < 5; i++) {
            quick.took(2_000_000);
        }
        assertThat(quick.isQuick()).isFalse();
    }

    @Test
    void callbacksStayAwayFromConnectionsWhereTheyNeedTheirThreads() {
        threads.shares = false;
        begin();
        prove();
        leader.run(() -> done.add("x"), quick);
        assertThat(leader.work()).isTrue();
        assertThat(done).isEmpty();
        assertThat(threads.callbacks).hasSize(1);
    }

    @Test
    void anotherThreadReadsWhenOneIsHeldUp() {
        begin();
        prove();
        leader.run(
                () -> {
                    done.add("slow");
                    threads.passes(15);
                    done.add("replaced " + replacements);
                    threads.passes(10);
                    done.add("replaced " + replacements);
                    threads.settle();
                },
                quick);
        leader.run(() -> done.add("behind it"), quick);
        assertThat(leader.work()).isFalse();
        assertThat(done).containsExactly("slow", "replaced 0", "replaced 1", "behind it");
        assertThat(leader.work()).isTrue();
    }

    @Test
    void aBlockedReaderIsReplacedSooner() throws Exception {
        begin();
        prove();
        Thread reader = Thread.currentThread();
        CountDownLatch until = new CountDownLatch(1);
        Thread other =
                new Thread(
                        () -> {
                            while (reader.getState() != Thread.State.WAITING) {
                                Thread.onSpinWait();
                            }
                            threads.passes(5);
                            until.countDown();
                        });
        leader.run(
                () -> {
                    other.start();
                    try {
                        until.await();
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                },
                quick);
        assertThat(leader.work()).isFalse();
        other.join();
        assertThat(replacements).isEqualTo(1);
        assertThat(quick.isQuick()).isFalse();
    }

    @Test
    void aReaderThatWaitsForAReplyIsReplacedAtOnce() {
        begin();
        prove();
        leader.beforeBlocking();
        assertThat(replacements).isZero();
        leader.run(leader::beforeBlocking, quick);
        assertThat(leader.work()).isFalse();
        assertThat(replacements).isEqualTo(1);
        assertThat(quick.isQuick()).isFalse();
    }

    @Test
    void aReaderWithoutAReplacementGoesOn() {
        leader.begin(() -> false);
        prove();
        leader.run(leader::beforeBlocking, quick);
        leader.run(() -> done.add("next"), quick);
        assertThat(leader.work()).isTrue();
        assertThat(done).containsExactly("next");
    }

    @Test
    void callbacksBeyondTheBudgetGoToOtherThreads() {
        begin();
        prove();
        for (int i = 0; i < 10; i++) {
            String name = "" + i;
            leader.run(
                    () -> {
                        done.add(name);
                        threads.nanos += 300_000;
                    },
                    quick);
        }
        assertThat(leader.work()).isTrue();
        assertThat(done).containsExactly("0", "1", "2", "3");
        threads.settle();
        assertThat(done).hasSize(10);
    }

    @Test
    void aCallbackThatFailsDoesNotEndTheReading() {
        begin();
        prove();
        leader.run(
                () -> {
                    throw new IllegalStateException("on purpose");
                },
                quick);
        leader.run(() -> done.add("next"), quick);
        assertThat(leader.work()).isTrue();
        assertThat(done).containsExactly("next");
    }

    @Test
    void nobodyLooksAfterAnIdleConnection() {
        begin();
        prove();
        leader.run(() -> {}, quick);
        leader.work();
        for (int i = 0; i < 30; i++) {
            threads.passes(5);
        }
        assertThat(threads.timers).isEmpty();
        leader.run(() -> {}, quick);
        leader.work();
        assertThat(threads.timers).hasSize(1);
    }
}
