package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.queue.spi.QueueStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/** A queue store on the heap, one of whose methods can be made to fail. */
public final class RefusingStore {

    private final QueueStore inner;
    private String refused = "";
    private ErrorCode code = ErrorCode.STORAGE;

    public RefusingStore() {
        this(new MemoryStore());
    }

    public RefusingStore(QueueStore inner) {
        this.inner = inner;
    }

    public QueueStore store() {
        return (QueueStore)
                Proxy.newProxyInstance(
                        QueueStore.class.getClassLoader(),
                        new Class<?>[] {QueueStore.class},
                        (proxy, method, arguments) -> {
                            if (method.getName().equals(refused)) {
                                throw MpregException.of(code, "the store refuses");
                            }
                            try {
                                return method.invoke(inner, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
    }

    public void refuse(String method, ErrorCode with) {
        refused = method;
        code = with;
    }

    public void recover() {
        refused = "";
    }
}
