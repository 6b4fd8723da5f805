package io.mpreg.api.cdi;

import io.mpreg.api.cdi.transaction.LateFailures;
import io.mpreg.api.spi.BeforeBody;
import io.mpreg.api.spi.Outage;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The interceptor outside Fault Tolerance that notes a refusal {@linkplain BeforeBody before the
 * body} of a receiver. {@link MpregExtension} registers it; applications do not use it directly.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.5
 */
@ApiStatus.Internal
public class GuardedInterceptor implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final String BEGUN = GuardedInterceptor.class.getName();

    GuardedInterceptor() {}

    @AroundInvoke
    @Nullable Object intercept(InvocationContext call) throws Exception {
        Method method = call.getMethod();
        AtomicBoolean begun = new AtomicBoolean();
        call.getContextData().put(BEGUN, begun);
        try {
            Object result = call.proceed();
            return begun.get()
                    ? result
                    : LateFailures.observed(
                            method.getReturnType(),
                            result,
                            failure -> note(failure, method, begun.get()));
        } catch (Exception e) {
            note(e, method, begun.get());
            throw e;
        }
    }

    private static void note(Throwable failure, Method method, boolean begun) {
        if (begun) {
            BeforeBody.withdraw(failure);
        } else if (Outage.of(failure) == Outage.CALL_REFUSED) {
            BeforeBody.GUARD.note(failure, method);
        }
    }

    /** The innermost interceptor, which sees the body begin. */
    public static class Inside implements Serializable {
        private static final long serialVersionUID = 1L;

        Inside() {}

        @AroundInvoke
        @Nullable Object intercept(InvocationContext call) throws Exception {
            if (call.getContextData().get(BEGUN) instanceof AtomicBoolean begun) {
                begun.set(true);
            }
            return call.proceed();
        }
    }
}
