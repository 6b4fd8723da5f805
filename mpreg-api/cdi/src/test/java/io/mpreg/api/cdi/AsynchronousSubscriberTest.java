package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.wire.topic.ListenerStop;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.eclipse.microprofile.faulttolerance.Asynchronous;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;
import org.junit.jupiter.api.Test;

/** A persistent subscriber whose calls Fault Tolerance admits or refuses on another thread. */
class AsynchronousSubscriberTest {
    private static final BlockingQueue<Pending> PENDING = new LinkedBlockingQueue<>();

    private record Pending(Callable<?> method, CompletableFuture<Void> result) {}

    /** Fault Tolerance's interceptor, for which the test decides. */
    @Interceptor
    @Asynchronous
    @Priority(4010)
    static class Later {
        @AroundInvoke
        Object around(InvocationContext call) {
            Pending pending = new Pending(call::proceed, new CompletableFuture<>());
            PENDING.add(pending);
            return pending.result;
        }
    }

    @ApplicationScoped
    public static class Billing {
        @MpregSubscribe("bills")
        @SubscriptionOptions(durable = "billing", persistent = true)
        @Asynchronous
        public CompletionStage<Void> bill(String text) {
            return new CompletableFuture<>();
        }
    }

    @Test
    void theNameKeepsAMessageUntilTheMethodHasBegun() throws Exception {
        try (MemoryNode node = MemoryNode.published("n")) {
            Future<?> refused;
            SeContainer container = Container.of(Billing.class, Later.class);
            try (container) {
                node.awaitRegistration();
                Future<?> admitted = deliver(node);
                PENDING.take().method.call();
                admitted.get();

                refused = deliver(node);
                PENDING.take().result.completeExceptionally(new CircuitBreakerOpenException());
                PENDING.take();
            }
            refused.get();

            assertThat(node.topics.failures).singleElement().isInstanceOf(ListenerStop.class);
        }
    }

    private static Future<?> deliver(MemoryNode node) {
        return CompletableFuture.runAsync(
                node.topics.lateMessage("bills", Payload.json("\"due\"")));
    }
}
