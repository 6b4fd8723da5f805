package io.mpreg.engine.session.core;

import io.mpreg.engine.transport.OutboxSettings;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The state of a session whose breaker an operator has opened. Pushes wait here until the reset;
 * their windows stay full, so the systems treat the client as a slow one.
 *
 * <p><b>Bounds.</b> Those of the outbox; the session ends beyond them.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class Suspension {
    private final OutboxSettings bounds;
    private final Runnable overflow;

    /** Stays set after the reset until all held pushes have left, which keeps their order. */
    private volatile boolean active;

    // Guarded by this.
    private final ArrayDeque<Runnable> pushes = new ArrayDeque<>(0);
    private String operator = "";
    private long bytes;
    private boolean draining;

    Suspension(OutboxSettings bounds, Runnable overflow) {
        this.bounds = bounds;
        this.overflow = overflow;
    }

    boolean isActive() {
        return active;
    }

    synchronized void begin(String by) {
        operator = by;
        active = true;
    }

    synchronized boolean isByOtherThan(String other) {
        return !operator.isEmpty() && !operator.equals(other);
    }

    /** Keeps a push, or runs it if the suspension has ended meanwhile. */
    void hold(long size, Runnable push) {
        Runnable now;
        synchronized (this) {
            if (active && pushes.size() < bounds.maxMessages() && bytes < bounds.maxBytes()) {
                pushes.add(push);
                bytes += size;
                return;
            }
            now = active ? overflow : push;
        }
        now.run();
    }

    /** Runs the held pushes in their order, outside the lock. */
    void end() {
        synchronized (this) {
            operator = "";
            if (draining) {
                return;
            }
            draining = true;
        }
        for (Runnable push = next(); push != null; push = next()) {
            push.run();
        }
    }

    private synchronized @Nullable Runnable next() {
        draining = operator.isEmpty() && !pushes.isEmpty();
        active = draining || !operator.isEmpty();
        bytes = 0;
        return draining ? pushes.poll() : null;
    }
}
