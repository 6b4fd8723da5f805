package io.mpreg.engine.queue.stream;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.QueueState;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The running queue of a stream, as far as the stream needs it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface StreamHost {

    String name();

    QueueSettings settings();

    /** Returns the definition as it was last saved. */
    StoredQueue definition();

    /** Runs one step of the state machine under the lock, then carries out its effects. */
    void run(Consumer<QueueState> command);

    /** Runs a step that has a result. */
    <T> T call(Function<QueueState, T> command);

    /** Runs a step, and notifies {@code progress} when its store writes are durable. */
    <T> T call(QueueStore.Progress progress, Function<QueueState, T> command);

    /** Stores the queue's definition. */
    void save();

    /** Throws if the queue is closed. */
    void checkOpen();

    boolean isClosed();

    /** Returns whether the queue moves to another node. */
    boolean isLeaving();
}
