package io.mpreg.engine.rpc.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The requests from before a restart that the runner has not taken yet. On its way to the runner
 * such a request is neither waiting in the queue nor pending, so a cancellation has to wait for it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RecoveredCalls {
    private static final int MAX_WAIT_SECONDS = 5;

    private final Map<String, CountDownLatch> untaken = new ConcurrentHashMap<>();

    void add(Headers message) {
        untaken.put(id(message), new CountDownLatch(1));
    }

    void taken(Headers message) {
        CountDownLatch arrival = untaken.remove(id(message));
        if (arrival != null) {
            arrival.countDown();
        }
    }

    /** Waits until the runner has taken a request; returns at once if it is not a recovered one. */
    void awaitTaken(String requestId) {
        CountDownLatch arrival = untaken.get(requestId);
        try {
            if (arrival != null && !arrival.await(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw MpregException.of(
                        ErrorCode.UNAVAILABLE,
                        "request '" + requestId + "' is being resumed after a restart; try again");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String id(Headers message) {
        return message.values().getOrDefault(StoredCallRunner.REQUEST, "");
    }
}
