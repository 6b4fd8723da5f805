package io.mpreg.client.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Attachment;
import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.Link;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class ReplyTest {

    private static final int TIMEOUT_S = 30;

    private final ArrayDeque<Runnable> callbacks = new ArrayDeque<>();
    private final Connection connection = new Connection(new Nowhere(), settings(), threads());

    private static ClientSettings settings() {
        return ClientSettings.of("test");
    }

    private ClientThreads threads() {
        return new ClientThreads() {
            @Override
            public Executor callbacks() {
                return callbacks::add;
            }

            @Override
            public Runnable after(Duration delay, Runnable action) {
                return () -> {};
            }

            @Override
            public long millis() {
                return 0;
            }

            @Override
            public long nanos() {
                return System.nanoTime();
            }

            @Override
            public void close() {}
        };
    }

    /** Leads to no node. */
    private static final class Nowhere implements Connector {
        @Override
        public CompletionStage<Link> open(Link.Inbound inbound) {
            return new CompletableFuture<>();
        }

        @Override
        public Attachment attachment() {
            return Attachment.REMOTE;
        }

        @Override
        public String target() {
            return "nowhere";
        }
    }

    private Reply.Mapped<String> reply() {
        return new Reply.Mapped<>(connection, fields -> ((Fields) fields).text("v"));
    }

    private static Fields value(String text) {
        return new Fields(Map.of("v", text));
    }

    /** Starts a thread and returns once it waits for the reply. */
    private static FutureTask<String> waiting(Reply.Mapped<String> reply) throws Exception {
        FutureTask<String> task = new FutureTask<>(() -> reply.get(TIMEOUT_S, TimeUnit.SECONDS));
        Thread thread = new Thread(task);
        thread.start();
        while (thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        return task;
    }

    @Test
    void continuationsRunWhereRepliesAreShown() {
        Reply.Mapped<String> reply = reply();
        CompletableFuture<String> after =
                reply.thenApply(v -> v + Thread.currentThread().threadId());
        assertThat(reply.arrived(value("x"))).isFalse();
        assertThat(after).isNotDone();
        reply.finish();
        assertThat(after).isCompletedWithValue("x" + Thread.currentThread().threadId());
    }

    @Test
    void theReaderWakesAWaitingThread() throws Exception {
        Reply.Mapped<String> reply = reply();
        FutureTask<String> waiting = waiting(reply);
        assertThat(reply.arrived(value("x"))).isTrue();
        assertThat(waiting.get(TIMEOUT_S, TimeUnit.SECONDS)).isEqualTo("x");
        assertThat(callbacks).isEmpty();
    }

    @Test
    void aContinuationMayWaitForAnotherReplyOfItsFrame() throws Exception {
        Reply.Mapped<String> first = reply();
        Reply.Mapped<String> second = reply();
        CompletableFuture<String> both =
                first.thenApply(
                        v -> {
                            try {
                                return v + second.get(TIMEOUT_S, TimeUnit.SECONDS);
                            } catch (InterruptedException
                                    | ExecutionException
                                    | TimeoutException e) {
                                throw new IllegalStateException(e);
                            }
                        });
        ReplyBatch frame = new ReplyBatch();
        first.arrived(value("a"));
        frame.add(first);
        second.arrived(value("b"));
        frame.add(second);
        frame.run();
        assertThat(both).isCompletedWithValue("ab");
    }

    @Test
    void severalMayWait() throws Exception {
        Reply.Mapped<String> reply = reply();
        FutureTask<String> first = waiting(reply);
        FutureTask<String> second = waiting(reply);
        assertThat(reply.arrived(value("x"))).isTrue();
        assertThat(first.get(TIMEOUT_S, TimeUnit.SECONDS)).isEqualTo("x");
        assertThat(second.get(TIMEOUT_S, TimeUnit.SECONDS)).isEqualTo("x");
    }

    @Test
    void aFailureReachesBoth() throws Exception {
        MpregException failure = MpregException.of(ErrorCode.UNAVAILABLE, "gone");
        Reply.Mapped<String> waitedFor = reply();
        FutureTask<String> waiting = waiting(waitedFor);
        waitedFor.failed(failure);
        assertThatThrownBy(() -> waiting.get(TIMEOUT_S, TimeUnit.SECONDS)).hasRootCause(failure);
        Reply.Mapped<String> shown = reply();
        shown.failed(failure);
        assertThat(shown).isNotDone();
        callbacks.remove().run();
        assertThat(shown).isCompletedExceptionally();
    }

    @Test
    void aReplyStillArrivesAfterAWaitTimedOut() throws Exception {
        Reply.Mapped<String> reply = reply();
        assertThatThrownBy(() -> reply.get(1, TimeUnit.MILLISECONDS))
                .isInstanceOf(TimeoutException.class);
        assertThat(reply.arrived(value("x"))).isFalse();
        assertThat(reply.get(0, TimeUnit.MILLISECONDS)).isEqualTo("x");
        assertThat(reply.join()).isEqualTo("x");
    }

    @Test
    void anInterruptEndsTheWait() throws Exception {
        Reply.Mapped<String> reply = reply();
        Thread.currentThread().interrupt();
        assertThatThrownBy(reply::get).isInstanceOf(InterruptedException.class);
        assertThat(reply.arrived(value("x"))).isFalse();
    }

    @Test
    void aCancellationEndsTheWait() throws Exception {
        Reply.Mapped<String> reply = reply();
        FutureTask<String> waiting = waiting(reply);
        reply.cancel(false);
        assertThatThrownBy(() -> waiting.get(TIMEOUT_S, TimeUnit.SECONDS))
                .hasCauseInstanceOf(java.util.concurrent.CancellationException.class);
    }

    @Test
    void anUnreadableReplyIsAFailure() {
        Reply.Mapped<String> reply = reply();
        reply.arrived(new Fields(Map.of("v", 7)));
        reply.finish();
        assertThat(reply).isCompletedExceptionally();
    }

    @Test
    void aContinuationRunsUnderTheCorrelationIdOfItsCaller() {
        Reply.Mapped<String> reply = Correlation.call("order-17", this::reply);
        CompletableFuture<Optional<String>> seen = reply.thenApply(value -> Correlation.current());
        reply.arrived(value("x"));
        reply.finish();
        assertThat(seen.join()).contains("order-17");
        assertThat(Correlation.current()).isEmpty();
    }
}
