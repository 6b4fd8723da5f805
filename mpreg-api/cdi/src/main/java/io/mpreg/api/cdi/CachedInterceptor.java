package io.mpreg.api.cdi;

import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cdi.cache.CacheCalls;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The interceptor for {@link MpregCached}. {@link MpregExtension} registers it; applications do not
 * use it directly.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.1
 */
@ApiStatus.Internal
public class CachedInterceptor {

    private final CacheCalls calls;

    @Inject
    CachedInterceptor(CacheCalls calls) {
        this.calls = calls;
    }

    @AroundInvoke
    @Nullable Object answer(InvocationContext call) throws Exception {
        return calls.interceptCached(call);
    }
}
