package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.mpreg.api.spi.Outage;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An asynchronous method whose own failed try opens its breaker, which then refuses the next try.
 */
class AsynchronousRetryTest {

    /**
     * Fault Tolerance's interceptor. The method's arguments say whether a try runs, and what the
     * call returns.
     */
    @Interceptor
    @Retry
    @Priority(4010)
    static class Breaker {
        @AroundInvoke
        Object around(InvocationContext call) throws Exception {
            if ((Boolean) call.getParameters()[0]) {
                call.proceed();
            }
            return call.getParameters()[1];
        }
    }

    @ApplicationScoped
    @Retry
    @CircuitBreaker
    static class Shipping {
        public CompletionStage<Void> stage(boolean tried, Object outcome) {
            return CompletableFuture.failedFuture(new IllegalStateException("no such address"));
        }

        public Future<Void> future(boolean tried, Object outcome) {
            return stage(tried, outcome).toCompletableFuture();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, NONE", "false, CALL_REFUSED"})
    void theRefusalIsExcusedOnlyIfNoTryHasRun(boolean tried, Outage judged) {
        try (SeContainer container = Container.of(Shipping.class, Breaker.class)) {
            Shipping shipping = container.select(Shipping.class).get();
            CompletableFuture<Void> stage = new CompletableFuture<>();
            FutureTask<Void> future =
                    new FutureTask<>(
                            () -> {
                                throw new CircuitBreakerOpenException();
                            });
            CompletionStage<Outage> ofStage =
                    shipping.stage(tried, stage).handle((none, failure) -> Outage.of(failure));
            Future<Void> ofFuture = shipping.future(tried, future);
            stage.completeExceptionally(new CircuitBreakerOpenException());
            future.run();
            assertThat(ofStage).isCompletedWithValue(judged);
            assertThat(Outage.of(catchThrowable(ofFuture::get))).isEqualTo(judged);
        }
    }

    @Test
    void aCancellationStillReachesFaultTolerance() {
        try (SeContainer container = Container.of(Shipping.class, Breaker.class)) {
            Shipping shipping = container.select(Shipping.class).get();
            CompletableFuture<Void> stage = new CompletableFuture<>();
            CompletableFuture<Void> future = new CompletableFuture<>();
            shipping.stage(false, stage).toCompletableFuture().cancel(true);
            shipping.future(false, future).cancel(true);
            assertThat(stage).isCancelled();
            assertThat(future).isCancelled();
        }
    }
}
