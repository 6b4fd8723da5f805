package io.mpreg.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The operations on one object, in the order of their invocations and returns. An operation without
 * a recorded end is <i>indefinite</i>: it may take effect at any time after its invocation, or
 * never.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param <I> an operation with its arguments
 * @param <O> its result
 */
public final class History<I, O> {
    /** The recorded ends of an operation; an indefinite one has no output. */
    record Operation<I, O>(I input, Optional<O> output, long invoked, long returned) {
        @Override
        public String toString() {
            return input + " -> " + output.map(String::valueOf).orElse("?");
        }
    }

    private final List<Call> calls = new ArrayList<>();
    private long ticks;

    /** Records an invocation. Call it before the operation starts. */
    public synchronized Call invoke(I input) {
        Call call = new Call(new Operation<>(input, Optional.empty(), ++ticks, Long.MAX_VALUE));
        calls.add(call);
        return call;
    }

    synchronized List<Operation<I, O>> operations() {
        return calls.stream().filter(call -> !call.refused).map(call -> call.operation).toList();
    }

    /** An invoked operation. */
    public final class Call {
        private Operation<I, O> operation;
        private boolean refused;

        private Call(Operation<I, O> operation) {
            this.operation = operation;
        }

        /** Records the result. */
        public void returned(O output) {
            synchronized (History.this) {
                operation =
                        new Operation<>(
                                operation.input(),
                                Optional.of(output),
                                operation.invoked(),
                                ++ticks);
            }
        }

        /** Records that the operation has certainly had no effect. */
        public void refused() {
            synchronized (History.this) {
                refused = true;
            }
        }
    }
}
