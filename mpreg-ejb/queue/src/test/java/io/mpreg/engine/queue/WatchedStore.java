package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.queue.spi.QueueStore;
import java.lang.reflect.Proxy;

/** A store on the heap that counts its reads, and fails them on request. */
final class WatchedStore {

    private final MemoryStore messages = new MemoryStore();

    final QueueStore port =
            (QueueStore)
                    Proxy.newProxyInstance(
                            getClass().getClassLoader(),
                            new Class<?>[] {QueueStore.class},
                            (proxy, method, arguments) ->
                                    method.getName().equals("read")
                                            ? read((Long) arguments[0])
                                            : method.invoke(messages, arguments));

    int reads;
    Runnable duringRead = () -> {};

    private int failures;
    private ErrorCode failure;

    void failing(int nextReads, ErrorCode code) {
        failures = nextReads;
        failure = code;
    }

    private Object read(long ref) {
        reads++;
        duringRead.run();
        if (failures > 0) {
            failures--;
            throw MpregException.of(failure, "the disk has failed");
        }
        return messages.read(ref);
    }
}
