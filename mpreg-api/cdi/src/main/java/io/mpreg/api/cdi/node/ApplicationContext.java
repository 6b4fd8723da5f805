package io.mpreg.api.cdi.node;

import io.mpreg.api.spi.ServerRuntime;
import jakarta.enterprise.concurrent.ContextService;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.concurrent.Executor;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** The capture of an application's class loader and JNDI names, as an executor that enters them. */
final class ApplicationContext {

    private static final System.Logger LOG = System.getLogger(ApplicationContext.class.getName());

    private ApplicationContext() {}

    /**
     * Returns an executor that runs a task on the calling thread, in the context that this thread
     * has now. Without a server, that is only the class loader.
     */
    static Executor capture(String application, ClassLoader loader) {
        try {
            return unwrapping(ofServer(loader));
        } catch (NamingException
                | ReflectiveOperationException
                | LinkageError
                | RuntimeException e) {
            LOG.log(
                    ServerRuntime.isPresent()
                            ? System.Logger.Level.WARNING
                            : System.Logger.Level.DEBUG,
                    "the methods of application ''{0}'' run without its JNDI names and without transactions, because the server gives no context: {1}. On Open Liberty, turn on the features concurrent-3.0 and jndi-1.0; on WildFly, keep the default context service",
                    application,
                    e.toString());
            return task -> within(loader, task);
        }
    }

    private static Executor ofServer(ClassLoader loader)
            throws NamingException, ReflectiveOperationException {
        try {
            return Services.current("java:comp/DefaultContextService");
        } catch (NamingException noComponent) {
            return WildFlyModules.within(
                            loader,
                            () -> Services.current("java:jboss/ee/concurrency/context/default"))
                    .orElseThrow(() -> noComponent);
        }
    }

    /** The only user of Jakarta Concurrency, which may be absent. */
    private static final class Services {
        @SuppressWarnings("BanJNDI") // constant java: names only
        static Executor current(String name) throws NamingException {
            return InitialContext.<ContextService>doLookup(name).currentContextExecutor();
        }
    }

    /**
     * Returns an executor that throws a task's own failure. WildFly's runs the task through a
     * proxy, which wraps the failure in two exceptions without a message.
     */
    static Executor unwrapping(Executor contextual) {
        return task -> {
            try {
                contextual.execute(task);
            } catch (UndeclaredThrowableException e) {
                if (e.getCause() instanceof InvocationTargetException wrapper) {
                    if (wrapper.getCause() instanceof RuntimeException own) {
                        throw own;
                    }
                    if (wrapper.getCause() instanceof Error own) {
                        throw own;
                    }
                }
                throw e;
            }
        };
    }

    private static void within(ClassLoader loader, Runnable task) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            task.run();
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
