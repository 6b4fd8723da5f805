package io.mpreg.engine.session.lock;

import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.SessionHost;
import java.util.concurrent.CompletableFuture;

/**
 * The worker on which one session sends the answers of the registry's leader, in their order and
 * together. They arrive on threads that serve all sessions, and a container's write can block.
 *
 * <p><b>Threads.</b> Thread-safe. The session's limit of open requests bounds its tasks.
 */
final class ReplyThread {

    private static final int REPLIES_PER_TURN = 1024;

    private final SerialExecutor<Runnable> serial;

    ReplyThread(SessionCore session) {
        SessionHost host = session.host();
        serial =
                new SerialExecutor<>(
                        turn -> host.platform().workers().execute(() -> host.cork().during(turn)),
                        REPLIES_PER_TURN,
                        Integer.MAX_VALUE,
                        new SerialExecutor.Handler<>() {});
    }

    /** Returns a result that completes on this worker. */
    <T> CompletableFuture<T> after(CompletableFuture<T> answer) {
        return answer.isDone()
                ? answer
                : answer.whenCompleteAsync((value, failure) -> {}, serial::offer);
    }
}
