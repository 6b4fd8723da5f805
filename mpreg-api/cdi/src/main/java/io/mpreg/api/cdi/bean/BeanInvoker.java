package io.mpreg.api.cdi.bean;

import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.spi.StartupHold;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Calls a bean method within a request context. The first call creates the bean; a dependent bean
 * lives until this invoker is closed.
 *
 * <p><b>Threads.</b> Thread-safe if the bean is.
 */
public final class BeanInvoker implements AutoCloseable {

    private static final String EJB_EXCEPTION = "jakarta.ejb.EJBException";

    private final BeanManager manager;
    private final Bean<?> bean;
    private final Class<?> view;
    private final Method method;
    private final RequestScope requests;
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable CreationalContext<?> context;
    private volatile @Nullable Object instance;

    /** The last class loader known to see the bean class. Most calls have the same one. */
    private volatile @Nullable ClassLoader verifiedLoader;

    private BeanInvoker(
            BeanManager manager,
            Bean<?> bean,
            Class<?> view,
            Method method,
            RequestScope requests) {
        this.manager = manager;
        this.bean = bean;
        this.view = view;
        this.method = method;
        this.requests = requests;
    }

    /**
     * Creates the invoker of a method.
     *
     * @return empty if none of the bean's types has the method
     */
    public static Optional<BeanInvoker> of(
            BeanManager manager, Bean<?> bean, Method method, RequestScope requests) {
        return view(bean, method)
                .map(
                        seen ->
                                new BeanInvoker(
                                        manager, bean, seen.getDeclaringClass(), seen, requests));
    }

    /**
     * Returns the method as the bean's clients see it. For an EJB this may be an interface method.
     */
    static Optional<Method> view(Bean<?> bean, Method method) {
        if (bean.getTypes().contains(method.getDeclaringClass())
                || bean.getTypes().contains(bean.getBeanClass())) {
            return Optional.of(method);
        }
        for (Type type : bean.getTypes()) {
            Class<?> candidate = MethodSignature.erased(type);
            if (candidate.isInterface()) {
                try {
                    return Optional.of(
                            candidate.getMethod(method.getName(), method.getParameterTypes()));
                } catch (NoSuchMethodException e) {
                    // Another interface may have the method.
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the {@linkplain RequestScope#hold hold} of its calls. */
    public StartupHold hold() {
        return requests.hold();
    }

    /** Calls the method and rethrows its exception unwrapped. */
    public @Nullable Object call(@Nullable Object... arguments) throws Exception {
        return inContext(() -> method.invoke(instance(), arguments));
    }

    /**
     * Calls another method of a bean that is no EJB. A dependent bean has one instance for both.
     */
    public void callOnSameInstance(Method other) throws Exception {
        other.trySetAccessible();
        inContext(() -> other.invoke(instance()));
    }

    /** Runs work with a request context and a class loader that sees the bean. */
    public @Nullable Object inContext(Callable<?> work) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        boolean foreign = !sees(before);
        if (foreign) {
            thread.setContextClassLoader(bean.getBeanClass().getClassLoader());
        }
        try {
            return requests.call(work);
        } catch (InvocationTargetException e) {
            throw unwrap(e.getTargetException());
        } finally {
            if (foreign) {
                thread.setContextClassLoader(before);
            }
        }
    }

    /** Returns whether the class loader sees the bean class. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    private boolean sees(@Nullable ClassLoader loader) {
        if (loader == null) {
            return false;
        }
        if (loader == verifiedLoader || loader == bean.getBeanClass().getClassLoader()) {
            return true;
        }
        try {
            boolean same =
                    Class.forName(bean.getBeanClass().getName(), false, loader)
                            == bean.getBeanClass();
            verifiedLoader = same ? loader : null;
            return same;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    private Object instance() {
        Object known = instance;
        if (known != null) {
            return known;
        }
        lock.lock();
        try {
            Object again = instance;
            if (again == null) {
                context = manager.createCreationalContext(bean);
                again = manager.getReference(bean, type(), context);
                method.trySetAccessible();
                instance = again;
            }
            return again;
        } finally {
            lock.unlock();
        }
    }

    private Type type() {
        return bean.getTypes().contains(bean.getBeanClass()) && !view.isInterface()
                ? bean.getBeanClass()
                : bean.getTypes().stream()
                        .filter(type -> MethodSignature.erased(type) == view)
                        .findFirst()
                        .orElse(view);
    }

    /** Removes the wrappers that the EJB container puts around an exception. */
    static Exception unwrap(Throwable failure) {
        Throwable cause = failure;
        while (cause.getClass().getName().equals(EJB_EXCEPTION) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof Error error) {
            throw error;
        }
        return (Exception) cause;
    }

    /** Destroys the instance of a dependent bean. */
    @Override
    public void close() {
        lock.lock();
        try {
            if (context != null) {
                context.release();
                context = null;
                instance = null;
            }
        } finally {
            lock.unlock();
        }
    }
}
