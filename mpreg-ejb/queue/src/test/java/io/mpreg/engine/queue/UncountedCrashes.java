package io.mpreg.engine.queue;

import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A store that forgets the counts of crashes, for a model whose consumers hold the same messages
 * through many.
 */
final class UncountedCrashes {
    private UncountedCrashes() {}

    @SuppressWarnings("unchecked") // The type of QueueStore.change.
    static QueueStore in(QueueStore store) {
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    if (method.getName().equals("change")) {
                        UnaryOperator<StoredCopies> change =
                                (UnaryOperator<StoredCopies>) arguments[1];
                        arguments[1] =
                                (UnaryOperator<StoredCopies>)
                                        copies -> uncounted(change.apply(copies));
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                };
        return (QueueStore)
                Proxy.newProxyInstance(
                        QueueStore.class.getClassLoader(),
                        new Class<?>[] {QueueStore.class},
                        handler);
    }

    private static StoredCopies uncounted(StoredCopies copies) {
        StoredCopies result = copies;
        for (Map.Entry<Integer, Failures> one : copies.failed().entrySet()) {
            result = result.failed(one.getKey(), one.getValue().withCrashes(0));
        }
        return result;
    }
}
