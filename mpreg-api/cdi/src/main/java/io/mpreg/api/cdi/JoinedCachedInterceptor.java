package io.mpreg.api.cdi;

import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cdi.cache.CacheCalls;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The interceptor that shows {@link MpregCached} the method's own transaction. {@link
 * MpregExtension} registers it; applications do not use it directly.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.3
 */
@ApiStatus.Internal
public class JoinedCachedInterceptor {

    private final CacheCalls calls;

    @Inject
    JoinedCachedInterceptor(CacheCalls calls) {
        this.calls = calls;
    }

    @AroundInvoke
    @Nullable Object join(InvocationContext call) throws Exception {
        return calls.watchTransaction(call);
    }
}
