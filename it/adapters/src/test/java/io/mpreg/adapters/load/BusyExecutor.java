package io.mpreg.adapters.load;

import io.mpreg.api.spi.NodeRegistry;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Other work, which occupies the managed executor while the node stops. The tasks that the stopping
 * node submits then begin after its beans are gone, which an idle server rarely shows.
 */
@WebListener
public class BusyExecutor implements ServletContextListener {

    /** More than either server has threads. */
    private static final int TASKS = 200;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    @Resource ManagedExecutorService executor;
    @Resource ContextService contexts;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        Executor own = contexts.currentContextExecutor();
        // The application ends only with its server, so the observer is never removed.
        NodeRegistry.onChange(
                () -> {
                    if (NodeRegistry.current().isEmpty()) {
                        Executor stoppingBean = contexts.currentContextExecutor();
                        own.execute(() -> occupy(stoppingBean));
                    }
                });
    }

    private void occupy(Executor stoppingBean) {
        CompletableFuture<Void> gone = new CompletableFuture<>();
        executor.execute(
                () -> {
                    while (NodeRegistry.current().isEmpty() && isAvailable(stoppingBean)) {
                        LockSupport.parkNanos(POLL_NANOS);
                    }
                    gone.complete(null);
                });
        for (int i = 0; i < TASKS; i++) {
            executor.execute(gone::join);
        }
    }

    private static boolean isAvailable(Executor context) {
        try {
            context.execute(() -> {});
            return true;
        } catch (RuntimeException refused) {
            return false;
        }
    }
}
