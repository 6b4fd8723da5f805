package io.mpreg.api.cdi;

import io.mpreg.api.cdi.method.ObservedCalls;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The interceptor that reports that Fault Tolerance has admitted the call of an asynchronous
 * subscriber. {@link MpregExtension} registers it; applications do not use it directly.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.4
 */
@ApiStatus.Internal
public class ObservedSubscriberInterceptor {
    private final ObservedCalls calls;

    @Inject
    ObservedSubscriberInterceptor(ObservedCalls calls) {
        this.calls = calls;
    }

    @AroundInvoke
    @Nullable Object observe(InvocationContext call) throws Exception {
        calls.begins(call);
        return call.proceed();
    }
}
