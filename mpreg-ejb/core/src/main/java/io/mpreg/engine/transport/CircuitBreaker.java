package io.mpreg.engine.transport;

import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/**
 * Refuses requests that would probably fail. A closed breaker admits requests and counts failures;
 * an open one refuses them. After a delay it admits a few probes: enough successes close it, and
 * one failure opens it again.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads, without a lock.
 */
public final class CircuitBreaker {

    /** The modes of a breaker. */
    public enum Mode {
        /** Admits all requests. */
        CLOSED,
        /** Refuses all requests. */
        OPEN,
        /** Admits a few probes. */
        HALF_OPEN
    }

    /**
     * An immutable state of the breaker.
     *
     * @param since start of the mode or of its current window
     * @param forced whether an operator opened the breaker, so that it stays open
     * @param row consecutive failures while closed, or successes while half open
     * @param total operations in the window
     * @param failed failures in the window
     * @param probing probes in flight
     */
    private record State(
            Mode mode, long since, boolean forced, int row, int total, int failed, int probing) {

        static State closed(long now) {
            return new State(Mode.CLOSED, now, false, 0, 0, 0, 0);
        }

        static State open(long now, boolean forced) {
            return new State(Mode.OPEN, now, forced, 0, 0, 0, 0);
        }

        static State halfOpen(long since, int row, int probing) {
            return new State(Mode.HALF_OPEN, since, false, row, 0, 0, probing);
        }

        State withProbeEnded(int successes) {
            return halfOpen(since, row + successes, Math.max(0, probing - 1));
        }
    }

    /** Retry delay while probes are in flight. */
    private static final long PROBING_NANOS = 1_000_000_000L;

    private final BreakerSettings settings;
    private final Clock clock;
    private final AtomicReference<State> state;

    public CircuitBreaker(BreakerSettings settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
        this.state = new AtomicReference<>(State.closed(clock.nanos()));
    }

    public Mode mode() {
        return aged(state(), clock.nanos()).mode();
    }

    /** Returns whether the breaker is closed, without reading the clock. */
    public boolean isClosed() {
        return state().mode() == Mode.CLOSED;
    }

    /** Returns the retry delay for a refused request, at least one millisecond. */
    public Duration retryAfter() {
        long now = clock.nanos();
        State current = aged(state(), now);
        long left =
                current.mode() == Mode.OPEN
                        ? settings.delay().toNanos() - (now - current.since())
                        : Math.min(settings.delay().toNanos(), PROBING_NANOS);
        return Duration.ofNanos(Math.max(left + 999_999, 1_000_000));
    }

    /** Returns whether an operator opened the breaker, so that it stays open until reset. */
    public boolean isForced() {
        return state().forced();
    }

    /**
     * Returns whether a request is admitted. If so, the caller must report its outcome with {@link
     * #succeeded}, {@link #failed} or {@link #ignored}.
     */
    public boolean allows() {
        if (isClosed()) {
            return true;
        }
        long now = clock.nanos();
        while (true) {
            State before = state();
            State current = aged(before, now);
            if (current.mode() == Mode.CLOSED) {
                return true;
            }
            if (current.mode() == Mode.OPEN || current.probing() >= settings.probes()) {
                return false;
            }
            State probing = State.halfOpen(current.since(), current.row(), current.probing() + 1);
            if (state.compareAndSet(before, probing)) {
                return true;
            }
        }
    }

    /**
     * Returns whether the breaker is not closed or has recent failures, so that successes matter.
     */
    boolean isDisturbed() {
        State now = state();
        return now.mode() != Mode.CLOSED || now.row() > 0 || now.failed() > 0;
    }

    public void succeeded() {
        change(
                current ->
                        switch (current.mode()) {
                            case CLOSED -> counted(current, false);
                            case OPEN -> current;
                            case HALF_OPEN ->
                                    current.row() + 1 >= settings.successes()
                                            ? State.closed(clock.nanos())
                                            : current.withProbeEnded(1);
                        });
    }

    /** Records a failure caused by the peer or the connection. */
    public void failed() {
        change(
                current ->
                        switch (current.mode()) {
                            case CLOSED -> counted(current, true);
                            case OPEN -> current;
                            case HALF_OPEN -> State.open(clock.nanos(), false);
                        });
    }

    /** Records an outcome that says nothing about the peer. */
    public void ignored() {
        if (isClosed()) {
            return;
        }
        change(current -> current.mode() == Mode.HALF_OPEN ? current.withProbeEnded(0) : current);
    }

    /** Opens the breaker until {@link #reset}. */
    public void forceOpen() {
        change(current -> State.open(clock.nanos(), true));
    }

    /** Closes the breaker and forgets all failures. */
    public void reset() {
        change(current -> State.closed(clock.nanos()));
    }

    private State counted(State current, boolean failure) {
        int row = failure ? current.row() + 1 : 0;
        int total = current.total() + 1;
        int failed = current.failed() + (failure ? 1 : 0);
        boolean tooMany =
                total >= settings.volume() && failed >= settings.ratio() * total && failure;
        return row >= settings.failures() || tooMany
                ? State.open(clock.nanos(), false)
                : new State(Mode.CLOSED, current.since(), false, row, total, failed, 0);
    }

    /*
     * Applies the transitions caused by elapsed time.
     */
    private State aged(State before, long now) {
        long stretch =
                before.mode() == Mode.CLOSED
                        ? settings.window().toNanos()
                        : settings.delay().toNanos();
        long stretches = (now - before.since()) / stretch;
        if (stretches == 0 || before.forced()) {
            return before;
        }
        long since = before.since() + stretches * stretch;
        return switch (before.mode()) {
            case CLOSED -> new State(Mode.CLOSED, since, false, before.row(), 0, 0, 0);
            case OPEN -> State.halfOpen(since, 0, 0);
            // A probe that never reports must not block other probes forever.
            case HALF_OPEN -> State.halfOpen(since, before.row(), 0);
        };
    }

    private void change(UnaryOperator<State> step) {
        long now = clock.nanos();
        state.updateAndGet(before -> step.apply(aged(before, now)));
    }

    private State state() {
        return Objects.requireNonNull(state.get());
    }
}
