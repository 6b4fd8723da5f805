package io.mpreg.api.cdi.method;

import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.client.Receiver;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The time in which a receiver takes no messages, because its database is away.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Standby {

    private static final Duration POLL = Duration.ofSeconds(1);

    private final Supplier<Optional<String>> obstacles;
    private final Receiver receiver;
    private final NodeTracker node;
    private final AtomicReference<@Nullable Waiter> waiter = new AtomicReference<>();

    private record Waiter(BooleanSupplier hasRoom, Runnable resume) {}

    Standby(Supplier<Optional<String>> obstacles, Receiver receiver, NodeTracker node) {
        this.obstacles = obstacles;
        this.receiver = receiver;
        this.node = node;
    }

    /** Returns whether the receiver is to take no message now. */
    boolean isDue() {
        return obstacles.get().isPresent();
    }

    /**
     * Runs an action once the database is back, in place of an earlier one that still waits.
     *
     * @param hasRoom false while calls that hang leave no place for another
     */
    void until(BooleanSupplier hasRoom, Runnable resume) {
        if (waiter.getAndSet(new Waiter(hasRoom, resume)) == null) {
            node.executeLater(POLL, this::poll);
        }
    }

    private void poll() {
        Waiter now = Objects.requireNonNull(waiter.get());
        Optional<String> obstacle = obstacles.get();
        if (obstacle.isEmpty() && now.hasRoom.getAsBoolean() && waiter.compareAndSet(now, null)) {
            receiver.worked();
            now.resume.run();
        } else {
            receiver.failing(
                    obstacle.orElse("its calls have not returned since the database was away"));
            node.executeLater(POLL, this::poll);
        }
    }
}
