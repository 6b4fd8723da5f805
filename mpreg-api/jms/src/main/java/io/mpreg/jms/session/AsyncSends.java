package io.mpreg.jms.session;

import io.mpreg.api.spi.CleanCall;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.link.ConnectionThreads;
import io.mpreg.jms.link.Waits;
import jakarta.jms.CompletionListener;
import jakarta.jms.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The asynchronous sends of a session. Their listeners are called one at a time, in the order of
 * the sends, and never on the sender's thread.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class AsyncSends {

    private static final System.Logger LOG = System.getLogger(AsyncSends.class.getName());

    /** A further send waits. */
    private static final int MAX_OPEN = 1024;

    /** The bytes of open sends at which a further one waits. */
    private static final int MAX_OPEN_BYTES = 64 << 20;

    private final ConnectionThreads threads;

    // Guarded by this.
    private final Deque<OpenSend> open = new ArrayDeque<>();
    private long openBytes;
    private int unanswered;
    private boolean running;
    private @Nullable Thread completing;

    AsyncSends(ConnectionThreads threads) {
        this.threads = threads;
    }

    /** Waits until there is room for a send. A completion listener would wait for itself. */
    synchronized void awaitRoom() {
        Waits.until(
                this,
                () -> (open.size() < MAX_OPEN && openBytes < MAX_OPEN_BYTES) || isCompleting());
    }

    /** Waits until the node has answered all sends. */
    synchronized void awaitAnswers() {
        Waits.until(this, () -> unanswered == 0);
    }

    /** Waits until all listeners have returned. */
    synchronized void awaitCompleted() {
        Waits.until(this, () -> open.isEmpty() && !running);
    }

    /** Returns whether the calling thread is in a completion listener. */
    synchronized boolean isCompleting() {
        return completing == Thread.currentThread();
    }

    void add(CompletionStage<?> answer, Message message, int weight, CompletionListener listener) {
        OpenSend send = new OpenSend(message, weight, listener);
        synchronized (this) {
            open.add(send);
            openBytes += weight;
            unanswered++;
        }
        answer.whenComplete((receipt, failure) -> answered(send, failure));
    }

    private void answered(OpenSend send, @Nullable Throwable failure) {
        synchronized (this) {
            send.answered = true;
            send.failure = failure;
            if (--unanswered == 0) {
                notifyAll();
            }
            if (running || !open.element().answered) {
                return;
            }
            running = true;
        }
        // Without threads the listeners are still called, because close waits for them.
        threads.execute(this::run, this::run);
    }

    private void run() {
        for (OpenSend send = next(); send != null; send = next()) {
            try {
                CleanCall.run(send::complete);
            } catch (Throwable e) {
                LOG.log(System.Logger.Level.WARNING, "a completion listener failed", e);
            }
        }
    }

    private synchronized @Nullable OpenSend next() {
        running = !open.isEmpty() && open.element().answered;
        completing = running ? Thread.currentThread() : null;
        notifyAll();
        if (!running) {
            return null;
        }
        openBytes -= open.element().weight;
        return open.remove();
    }

    private static final class OpenSend {
        final Message message;
        final int weight;
        final CompletionListener listener;
        boolean answered;
        @Nullable Throwable failure;

        OpenSend(Message message, int weight, CompletionListener listener) {
            this.message = message;
            this.weight = weight;
            this.listener = listener;
        }

        void complete() {
            if (failure == null) {
                listener.onCompletion(message);
            } else {
                listener.onException(message, JmsErrors.of(failure));
            }
        }
    }
}
