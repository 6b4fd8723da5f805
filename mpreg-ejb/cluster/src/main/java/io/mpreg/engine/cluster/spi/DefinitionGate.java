package io.mpreg.engine.cluster.spi;

import io.mpreg.api.MpregLimitException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The messages that a node routes only while it is current, because they must reach every receiver
 * that exists. They keep their order.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class DefinitionGate {
    /** The approximate heap size of a held message without its content. */
    private static final int OVERHEAD = 1024;

    private static final long RETRY_AFTER_MS = 1_000;

    private final Freshness standing;
    private final long limit;
    private volatile boolean empty = true;

    // Guarded by this.
    private final ArrayDeque<Held> held = new ArrayDeque<>();
    private long bytes;
    private long refused;
    private boolean draining;

    private record Held(int size, CompletableFuture<Void> ready, CompletableFuture<Boolean> turn) {}

    /** Creates a gate that holds about {@code limit} bytes. */
    public DefinitionGate(Freshness standing, long limit) {
        this.standing = standing;
        this.limit = limit;
    }

    /** Returns whether a message may be routed now, without {@link #pass}. */
    public boolean isOpen() {
        return empty && standing.isCurrent();
    }

    /** Returns the number of messages that found the gate full. */
    public synchronized long refused() {
        return refused;
    }

    /**
     * Routes a message of a size once the node is current and the earlier ones are routed. It fails
     * if the node does not become current in time.
     *
     * @throws MpregException if the gate is full
     */
    public <T> CompletableFuture<T> pass(int size, Supplier<CompletableFuture<T>> routing) {
        checkRoom();
        Held one = new Held(size, standing.whenCurrent(), new CompletableFuture<>());
        CompletableFuture<T> routed =
                one.turn.thenCompose(turn -> one.ready).thenCompose(ready -> routing.get());
        synchronized (this) {
            bytes += OVERHEAD + size;
            held.add(one);
            empty = false;
        }
        one.ready.whenComplete((ready, failure) -> drain());
        return routed;
    }

    /** Keeps counting a message that has passed, while it waits for something else. */
    public void count(int size, CompletableFuture<?> until) {
        add(OVERHEAD + size);
        until.whenComplete((done, failure) -> add(-OVERHEAD - size));
    }

    private synchronized void add(int size) {
        bytes += size;
    }

    private synchronized void checkRoom() {
        if (bytes >= limit) {
            refused++;
            throw MpregLimitException.refusal(
                    "too many messages wait for this node to become current; wait for receipts before sending more",
                    limit,
                    RETRY_AFTER_MS);
        }
    }

    private void drain() {
        for (Held next = next(true); next != null; next = next(false)) {
            next.turn.complete(true);
        }
    }

    /* One thread routes at a time, and the gate opens only after the last message. */
    private synchronized @Nullable Held next(boolean first) {
        if (first && draining) {
            return null;
        }
        draining = !held.isEmpty() && held.element().ready.isDone();
        empty = held.isEmpty();
        if (!draining) {
            return null;
        }
        bytes -= OVERHEAD + held.element().size;
        return held.remove();
    }
}
