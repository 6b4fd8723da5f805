package io.mpreg.api.cdi.joining;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import jakarta.inject.Singleton;
import jakarta.transaction.RollbackException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Trouble that is not the message's fault costs no attempt, and is no function's result. */
class OutsideTroubleTest extends TransactionFixture {

    @Singleton
    static class Billing {
        volatile Callable<?> work = () -> null;

        @MpregConsumer(queue = "orders")
        public void bill(int order) throws Exception {
            work.call();
        }

        @MpregFunction("charge")
        public Object charge() throws Exception {
            return work.call();
        }
    }

    @Singleton
    static class Audit {
        final AtomicInteger calls = new AtomicInteger();

        @MpregSubscribe("orders")
        @SubscriptionOptions(durable = "audit", persistent = true)
        @SharedSubscription
        public void note(int order) {
            if (calls.incrementAndGet() == 1) {
                throw new IllegalStateException("not yet");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"0.4, 3", "0.5, 2"})
    void theInboxOfASharedSubscriberSkipsAMessageThatHasCommitted(String edition, int calls)
            throws Exception {
        Map<String, String> settings = new HashMap<>(OUTBOX);
        settings.put("mpreg.client.compatibility", edition);
        start(settings, Audit.class);
        node.awaitRegistration();
        for (int i = 0; i < 3; i++) {
            node.topics.publish("orders", Payload.json("1"));
        }
        assertThat(container.select(Audit.class).get().calls).hasValue(calls);
    }

    private Billing billing(Map<String, String> settings) throws Exception {
        start(settings, Billing.class);
        node.awaitRegistration();
        node.awaitRegistration();
        return container.select(Billing.class).get();
    }

    private String deliver() throws Exception {
        node.queues.deliver("orders", Payload.json("1"));
        return node.queues.awaitSettlement();
    }

    private Object charge() {
        return node.rpc.call(
                "charge", Codecs.standard(getClass().getClassLoader()), List.of(), Map.of());
    }

    private static Callable<?> failing(Exception failure) {
        return () -> {
            throw failure;
        };
    }

    @Test
    void aMessageWaitsWhileTheInboxIsAway() throws Exception {
        billing(OUTBOX);
        server.pool =
                () -> {
                    throw new SQLException("Connection refused", "08001");
                };
        assertThat(List.of(deliver(), deliver())).containsOnly("release 1");
        assertThat(log)
                .filteredOn(line -> line.contains("without using up attempts"))
                .singleElement()
                .asString()
                .contains("Connection refused");

        server.pool = server::connect;
        assertThat(deliver()).isEqualTo("ack 1");
    }

    @Test
    void aMessageWaitsWhileTheMethodsOwnDatabaseIsAway() throws Exception {
        Billing billing = billing(Map.of());
        billing.work = failing(new IllegalStateException(new SQLException("starting", "57P03")));
        assertThat(deliver()).isEqualTo("release 1");

        billing.work = failing(new IllegalStateException(new SQLException("duplicate", "23505")));
        assertThat(deliver()).startsWith("nack 1");
    }

    @Test
    void aFunctionWithoutItsDatabaseIsALostProvider() throws Exception {
        Billing billing = billing(Map.of());
        SQLException away = new SQLException("terminated", "57P01");
        for (Callable<?> work :
                List.<Callable<?>>of(failing(away), () -> CompletableFuture.failedFuture(away))) {
            billing.work = work;
            assertThatThrownBy(this::charge)
                    .cause()
                    .hasMessageContaining("has lost its database: terminated")
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.PROVIDER_UNREACHABLE));
        }
        billing.work = failing(MpregException.of(ErrorCode.UNAVAILABLE, "no majority"));
        assertThatThrownBy(this::charge).cause().hasMessageContaining("cannot use MPREG now");
        billing.work = failing(new IllegalStateException("declined"));
        assertThatThrownBy(this::charge).cause().isInstanceOf(IllegalStateException.class);
    }

    @Test
    void callsThatFailWhileTheApplicationStopsAreNotTheirOwnFault() throws Exception {
        Billing billing = billing(Map.of());
        CountDownLatch running = new CountDownLatch(2);
        CountDownLatch stopping = new CountDownLatch(1);
        billing.work =
                () -> {
                    running.countDown();
                    stopping.await();
                    throw new IllegalStateException("no active context");
                };
        CompletableFuture<Object> call = new CompletableFuture<>();
        call.completeAsync(this::charge, task -> new Thread(task).start());
        new Thread(() -> node.queues.deliver("orders", Payload.json("1"))).start();
        running.await();
        Thread stop = new Thread(container::close);
        stop.start();
        while (stop.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        stopping.countDown();

        assertThat(node.queues.awaitSettlement()).isEqualTo("release 1");
        assertThatThrownBy(call::join)
                .cause()
                .hasMessageContaining("has stopped during the call")
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.PROVIDER_UNREACHABLE));
        stop.join();
    }

    @Test
    void stagesAndFuturesThatFailWhileTheApplicationStopsAreALostProviderToo() throws Exception {
        Billing billing = billing(Map.of());
        CompletableFuture<Object> stage = new CompletableFuture<>();
        FutureTask<Object> future =
                new FutureTask<>(
                        () -> {
                            throw new NoClassDefFoundError("Invoice");
                        });
        BlockingQueue<Object> answers = new LinkedBlockingQueue<>(List.of(stage, future));
        CountDownLatch running = new CountDownLatch(2);
        billing.work =
                () -> {
                    running.countDown();
                    return answers.remove();
                };
        List<CompletableFuture<Object>> calls =
                Stream.generate(
                                () ->
                                        CompletableFuture.supplyAsync(
                                                this::charge, task -> new Thread(task).start()))
                        .limit(2)
                        .toList();
        running.await();
        Thread stop = new Thread(container::close);
        stop.start();
        while (stop.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        stage.completeExceptionally(new IllegalStateException("no active context"));
        future.run();

        for (CompletableFuture<Object> call : calls) {
            assertThatThrownBy(call::join)
                    .cause()
                    .hasMessageContaining("has stopped during the call")
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.PROVIDER_UNREACHABLE));
        }
        stop.join();
    }

    @Test
    void aFailedInsertIntoTheOutboxKeepsTheTransactionFromCommitting() throws Exception {
        start(OUTBOX);
        committed(() -> mpreg.queues().send("first", 1));
        server.sql("ALTER TABLE MPREG_OUTBOX ADD CHECK (CREATED < 0) NOCHECK");

        assertThatThrownBy(() -> committed(() -> assertSendFails(ErrorCode.STORAGE, "jdbc/app")))
                .isInstanceOf(RollbackException.class);
    }
}
