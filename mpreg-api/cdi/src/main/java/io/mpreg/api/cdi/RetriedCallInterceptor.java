package io.mpreg.api.cdi;

import io.mpreg.api.cdi.transaction.RetriedCalls;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The interceptor around all tries of a method with Fault Tolerance's {@code @Retry}. {@link
 * MpregExtension} registers it; applications do not use it directly.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.4
 */
@ApiStatus.Internal
public class RetriedCallInterceptor implements Serializable {

    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // a built-in bean, which the container can passivate
    private final Instance<RetriedCalls> source;

    private transient volatile @Nullable RetriedCalls calls;

    @Inject
    RetriedCallInterceptor(Instance<RetriedCalls> source) {
        this.source = source;
    }

    @AroundInvoke
    @Nullable Object intercept(InvocationContext call) throws Exception {
        RetriedCalls known = calls;
        if (known == null) {
            known = source.get();
            calls = known;
        }
        return known.aroundCall(call);
    }
}
