package io.mpreg.api.cdi;

import io.mpreg.api.cdi.method.ObservedCalls;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The interceptor that reports the end of a consumer method which runs on another thread or in its
 * own transaction. {@link MpregExtension} registers it; applications do not use it directly.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.3
 */
@ApiStatus.Internal
public class ObservedConsumerInterceptor {

    private final ObservedCalls calls;

    @Inject
    ObservedConsumerInterceptor(ObservedCalls calls) {
        this.calls = calls;
    }

    @AroundInvoke
    @Nullable Object observe(InvocationContext call) throws Exception {
        return calls.intercept(call);
    }
}
