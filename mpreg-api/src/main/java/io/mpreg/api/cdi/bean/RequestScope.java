package io.mpreg.api.cdi.bean;

import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Activates a request context around calls that have none.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RequestScope {

    private final BeanManager manager;
    private final Bean<?> controllers;

    public RequestScope(BeanManager manager) {
        this.manager = manager;
        this.controllers = manager.resolve(manager.getBeans(RequestContextController.class));
    }

    public @Nullable Object call(Callable<?> call) throws Exception {
        RequestContextController request =
                (RequestContextController)
                        manager.getReference(
                                controllers,
                                RequestContextController.class,
                                manager.createCreationalContext(controllers));
        boolean activated = request.activate();
        try {
            return call.call();
        } finally {
            if (activated) {
                request.deactivate();
            }
        }
    }
}
