package io.mpreg.api.cdi.bean;

import io.mpreg.api.spi.StartupHold;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Activates a request context around calls that have none.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RequestScope {

    private final BeanManager manager;
    private final Bean<?> controllers;

    /**
     * A controller serves one call at a time, and creating it costs more than most calls. There are
     * as many as there have been calls at once.
     */
    private final Queue<RequestContextController> free = new ConcurrentLinkedQueue<>();

    private final StartupHold hold;
    private final Around around;

    /** The steps before and after each call. */
    public interface Around {
        @Nullable Object call(Callable<?> call) throws Exception;
    }

    public RequestScope(BeanManager manager) {
        this(manager, StartupHold.NONE, Callable::call);
    }

    RequestScope(BeanManager manager, StartupHold hold, Around around) {
        this.hold = hold;
        this.around = around;
        this.manager = manager;
        this.controllers = manager.resolve(manager.getBeans(RequestContextController.class));
    }

    /** Returns the hold that a call passes first, before it takes a connection or a transaction. */
    public StartupHold hold() {
        return hold;
    }

    public @Nullable Object call(Callable<?> call) throws Exception {
        return around.call(() -> inRequest(call));
    }

    private @Nullable Object inRequest(Callable<?> call) throws Exception {
        RequestContextController request = free.poll();
        if (request == null) {
            request = create();
        }
        boolean activated = request.activate();
        try {
            return call.call();
        } finally {
            if (activated) {
                request.deactivate();
            }
            free.add(request);
        }
    }

    private RequestContextController create() {
        return (RequestContextController)
                manager.getReference(
                        controllers,
                        RequestContextController.class,
                        manager.createCreationalContext(controllers));
    }
}
