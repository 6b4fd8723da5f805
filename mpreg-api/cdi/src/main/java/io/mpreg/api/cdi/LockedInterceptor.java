package io.mpreg.api.cdi;

import io.mpreg.api.cdi.lock.LockedCalls;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The interceptor of {@code @MpregLocked} outside the method's transaction. It is public for the
 * container; applications do not use it directly.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.4
 */
@ApiStatus.Internal
public class LockedInterceptor implements Serializable {

    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // the container's is serializable
    private final BeanManager beans;

    private transient volatile @Nullable LockedCalls calls;

    @Inject
    LockedInterceptor(BeanManager beans) {
        this.beans = beans;
    }

    @AroundInvoke
    @Nullable Object lock(InvocationContext call) throws Exception {
        LockedCalls found = calls;
        if (found == null) {
            found = beans.createInstance().select(LockedCalls.class).get();
            calls = found;
        }
        return found.intercept(call, !(this instanceof Inside));
    }

    /** The same inside the transaction. */
    public static class Inside extends LockedInterceptor {

        private static final long serialVersionUID = 1L;

        @Inject
        Inside(BeanManager beans) {
            super(beans);
        }
    }
}
