package io.mpreg.engine.cluster.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The messages that a starting node routes only once it has the bindings of the other nodes. They
 * keep their order.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class JoinGate {
    /** The approximate heap size of a held message without its content. */
    private static final int OVERHEAD = 1024;

    private static final long RETRY_AFTER_MS = 1_000;

    private final long limit;
    private final CompletableFuture<Boolean> opened = new CompletableFuture<>();
    private volatile boolean open;

    // Guarded by this.
    private final ArrayDeque<CompletableFuture<Boolean>> held = new ArrayDeque<>();
    private long bytes;
    private long refused;

    /** Creates a closed gate that holds about {@code limit} bytes. */
    public JoinGate(long limit) {
        this.limit = limit;
    }

    public boolean isOpen() {
        return open;
    }

    /** Returns a future that completes when all held messages are routed. */
    public CompletableFuture<Boolean> opened() {
        return opened;
    }

    /** Throws if the gate is closed and full. */
    public synchronized void checkRoom() {
        if (!open && bytes >= limit) {
            refused++;
            throw MpregLimitException.refusal(
                    "too many messages wait for this node to join its cluster; wait for receipts before sending more",
                    limit,
                    RETRY_AFTER_MS);
        }
    }

    /** Returns the number of messages that found the gate full. */
    public synchronized long refused() {
        return refused;
    }

    /** Routes a message of a size when the gate opens, or now if it is open. */
    public <T> CompletableFuture<T> pass(int size, Supplier<CompletableFuture<T>> routing) {
        synchronized (this) {
            if (!open) {
                bytes += OVERHEAD + size;
                held.add(new CompletableFuture<>());
                return held.getLast()
                        .thenCompose(
                                turn -> {
                                    release(size);
                                    return routing.get();
                                });
            }
        }
        return routing.get();
    }

    private synchronized void release(int size) {
        bytes -= OVERHEAD + size;
    }

    /** Routes the held messages on the calling thread, and lets later ones pass. */
    public void open() {
        for (CompletableFuture<Boolean> turn = next(); turn != null; turn = next()) {
            turn.complete(true);
        }
        opened.complete(true);
    }

    /** Fails the held messages and wakes the waiting callers, because the node stops. */
    public void abandon() {
        MpregException stopping = MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
        for (CompletableFuture<Boolean> turn = next(); turn != null; turn = next()) {
            turn.completeExceptionally(stopping);
        }
        opened.complete(false);
    }

    private synchronized @Nullable CompletableFuture<Boolean> next() {
        open = held.isEmpty();
        return held.poll();
    }
}
