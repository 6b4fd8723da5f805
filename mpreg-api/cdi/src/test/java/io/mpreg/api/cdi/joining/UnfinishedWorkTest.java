package io.mpreg.api.cdi.joining;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.MpregConsumer;
import jakarta.annotation.Priority;
import jakarta.enterprise.concurrent.Asynchronous;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

/** A message is acknowledged only when its work has run, whichever thread runs it. */
class UnfinishedWorkTest extends TransactionFixture {

    /** The tasks of the container's executor. */
    @Singleton
    static class Tasks {
        final BlockingQueue<Runnable> waiting = new LinkedBlockingQueue<>();
    }

    @Interceptor
    @Asynchronous
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 5)
    static class Detaching {
        @Inject Tasks tasks;

        @AroundInvoke
        Object around(InvocationContext call) {
            tasks.waiting.add(new FutureTask<>(call::proceed));
            return null;
        }
    }

    @Singleton
    static class Billing {
        volatile Callable<?> work = () -> null;

        @Asynchronous
        @Transactional
        @MpregConsumer(queue = "void")
        public void detached(int order) throws Exception {
            work.call();
        }

        @MpregConsumer(queue = "future")
        public Future<?> future(int order) {
            FutureTask<?> task = new FutureTask<>(work);
            new Thread(task).start();
            return task;
        }
    }

    private Billing billing(Map<String, String> settings) throws Exception {
        start(settings, Billing.class, Tasks.class, Detaching.class);
        node.awaitRegistration();
        node.awaitRegistration();
        return container.select(Billing.class).get();
    }

    private String deliverDetached() throws Exception {
        node.queues.deliver("void", Payload.json("1000"));
        Runnable task = container.select(Tasks.class).get().waiting.take();
        assertThat(node.queues.nothingSettled()).isTrue();
        task.run();
        return node.queues.awaitSettlement();
    }

    @Test
    void anAsynchronousMethodWithoutAResultSettlesWhenItHasRun() throws Exception {
        Billing billing = billing(JOIN);
        assertThat(deliverDetached()).isEqualTo("ack 1000");

        billing.work =
                () -> {
                    throw new IllegalStateException("no paper");
                };
        assertThat(deliverDetached()).isEqualTo("nack 1000 no paper");

        billing.work =
                () -> {
                    server.transaction.setRollbackOnly();
                    return null;
                };
        assertThat(deliverDetached()).startsWith("nack 1000").contains("rolled back");
    }

    @Test
    void theFailureOfAFutureRejectsTheMessageAndLeavesNoInboxRow() throws Exception {
        Billing billing = billing(OUTBOX);
        billing.work =
                () -> {
                    throw new IllegalStateException("no paper");
                };
        node.queues.deliver("future", Payload.json("1"));

        assertThat(node.queues.awaitSettlement()).isEqualTo("nack 1 no paper");
        assertThat(server.sql("SELECT ID FROM MPREG_INBOX")).isEmpty();
    }
}
