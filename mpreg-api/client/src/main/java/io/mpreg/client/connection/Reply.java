package io.mpreg.client.connection;

import io.mpreg.api.Correlation;
import io.mpreg.api.MpregException;
import io.mpreg.client.request.BinaryReplies;
import io.mpreg.wire.Fields;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The receiver of the reply to a request.
 *
 * <p><b>Threads.</b> Notified once, by any thread.
 */
interface Reply {

    /**
     * Receives the reply: JSON fields, a decoded binary value, or a failure.
     *
     * @return false if {@link #finish} still has to be called as a callback
     */
    boolean arrived(Object reply);

    /** Completes the stage, which runs the application's continuations. */
    void finish();

    /** Fails a request that will get no reply. */
    void failed(MpregException failure);

    /** Returns the fields of a reply, whatever its form. */
    static Fields fields(Object reply) {
        return reply instanceof Fields fields ? fields : BinaryReplies.reply(reply);
    }

    /** A future of the reply's fields, completed on the reader thread. */
    final class Raw extends CompletableFuture<Fields> implements Reply {

        private final Consumer<BooleanSupplier> blocks;
        private final Runnable onSuccess;

        /**
         * Creates the future.
         *
         * @param blocks called before a thread waits, with the condition that it waits for
         */
        Raw(Consumer<BooleanSupplier> blocks) {
            this(blocks, () -> {});
        }

        /** Creates a future that runs an action just before it completes normally. */
        Raw(Consumer<BooleanSupplier> blocks, Runnable onSuccess) {
            this.blocks = blocks;
            this.onSuccess = onSuccess;
        }

        @Override
        public Fields get() throws InterruptedException, ExecutionException {
            if (!isDone()) {
                blocks.accept(this::isDone);
            }
            return super.get();
        }

        @Override
        public boolean arrived(Object reply) {
            if (reply instanceof MpregException failure) {
                completeExceptionally(failure);
            } else {
                onSuccess.run();
                complete(fields(reply));
            }
            return true;
        }

        @Override
        public void finish() {
            // Completed on arrival.
        }

        @Override
        public void failed(MpregException failure) {
            completeExceptionally(failure);
        }
    }

    /**
     * A future of the mapped reply. A thread that waits for it is woken directly by the reader and
     * completes it; otherwise a callback does.
     */
    final class Mapped<T> extends CompletableFuture<T> implements Reply {

        @SuppressWarnings("rawtypes") // a class literal has no type argument
        private static final AtomicReferenceFieldUpdater<Mapped, Object> KNOWN =
                AtomicReferenceFieldUpdater.newUpdater(Mapped.class, Object.class, "known");

        /** The interval at which a waiting thread checks for a completion that did not wake it. */
        private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

        private final Connection connection;
        private final Function<Object, T> mapper;

        /** The caller's correlation id, under which continuations run. */
        private final @Nullable Object correlation = Correlation.capture();

        /** The waiting thread, or the reply once it has arrived. */
        private volatile @Nullable Object known;

        /**
         * Creates the future.
         *
         * @param mapper maps the argument of {@link #arrived} to the result
         */
        Mapped(Connection connection, Function<Object, T> mapper) {
            this.connection = connection;
            this.mapper = mapper;
        }

        @Override
        public boolean arrived(Object reply) {
            Object before = KNOWN.getAndSet(this, reply);
            if (before instanceof Thread waiting) {
                LockSupport.unpark(waiting);
                return true;
            }
            return false;
        }

        @Override
        public void finish() {
            Object reply = known;
            if (reply == null || reply instanceof Thread || isDone()) {
                return;
            }
            Object before = Correlation.enter(correlation);
            try {
                end(reply);
            } finally {
                Correlation.leave(before);
            }
        }

        private void end(Object reply) {
            if (reply instanceof MpregException failure) {
                completeExceptionally(failure);
                return;
            }
            T value;
            try {
                value = mapper.apply(reply);
            } catch (RuntimeException e) {
                completeExceptionally(e);
                return;
            }
            complete(value);
        }

        @Override
        public void failed(MpregException failure) {
            if (arrived(failure)) {
                return;
            }
            try {
                connection.threads().callbacks().execute(this::finish);
            } catch (RejectedExecutionException e) {
                finish();
            }
        }

        @Override
        public boolean complete(T value) {
            boolean first = super.complete(value);
            wake();
            return first;
        }

        @Override
        public boolean completeExceptionally(Throwable failure) {
            boolean first = super.completeExceptionally(failure);
            wake();
            return first;
        }

        @Override
        public boolean cancel(boolean mayInterruptIfRunning) {
            boolean first = super.cancel(mayInterruptIfRunning);
            wake();
            return first;
        }

        private void wake() {
            if (known instanceof Thread waiting) {
                LockSupport.unpark(waiting);
            }
        }

        @Override
        public T get() throws InterruptedException, ExecutionException {
            while (!waited(LOOK_NANOS)) {
                // Not yet.
            }
            return super.get();
        }

        @Override
        public T get(long timeout, TimeUnit unit)
                throws InterruptedException, ExecutionException, TimeoutException {
            finish();
            long end = connection.threads().nanos() + unit.toNanos(timeout);
            long left;
            do {
                left = Math.max(0, end - connection.threads().nanos());
            } while (left > 0 && !waited(Math.min(left, LOOK_NANOS)));
            return super.get(left, TimeUnit.NANOSECONDS);
        }

        @Override
        public T join() {
            boolean interrupted = false;
            boolean over = false;
            while (!over) {
                try {
                    over = waited(LOOK_NANOS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
            return super.join();
        }

        /*
         * Waits for a limited time. Returns whether the future is done or another thread will complete it.
         */
        private boolean waited(long nanos) throws InterruptedException {
            Thread here = Thread.currentThread();
            if (isDone() || here instanceof ForkJoinWorkerThread) {
                // A fork-join pool has to know that its thread blocks.
                return true;
            }
            boolean first = KNOWN.compareAndSet(this, null, here);
            connection.beforeBlocking(() -> known != here);
            if (first) {
                if (known == here && !isDone()) {
                    LockSupport.parkNanos(this, nanos);
                }
                if (KNOWN.compareAndSet(this, here, null)) {
                    if (Thread.interrupted()) {
                        throw new InterruptedException();
                    }
                    return isDone();
                }
            }
            finish();
            return true;
        }
    }
}
