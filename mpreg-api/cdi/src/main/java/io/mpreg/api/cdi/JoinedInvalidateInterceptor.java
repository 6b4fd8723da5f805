package io.mpreg.api.cdi;

import io.mpreg.api.cache.MpregInvalidate;
import io.mpreg.api.cdi.cache.CacheCalls;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The interceptor that adds the invalidations of {@link MpregInvalidate} to the method's
 * transaction. {@link MpregExtension} registers it; applications do not use it directly.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.2
 */
@ApiStatus.Internal
public class JoinedInvalidateInterceptor {

    private final CacheCalls calls;

    @Inject
    JoinedInvalidateInterceptor(CacheCalls calls) {
        this.calls = calls;
    }

    @AroundInvoke
    @Nullable Object join(InvocationContext call) throws Exception {
        return calls.joinInvalidation(call);
    }
}
