package io.mpreg.api.spi;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The activations of message-driven beans, for the applications whose messages must not overtake
 * them. The resource adapter and their CDI containers cannot see each other.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.6
 */
public final class MessageDrivenBeans {

    /** Weak, because a deployment that fails may tell nobody. */
    private static final List<WeakReference<Consumer<Activated>>> WATCHERS =
            new CopyOnWriteArrayList<>();

    private static final AtomicInteger ADAPTERS = new AtomicInteger();

    private MessageDrivenBeans() {}

    /**
     * A bean that the server has activated.
     *
     * @param destination the name of its queue, or the pattern of its topics
     * @param open tries to open its consumer now, and waits a bounded time for that
     * @param answered completes when a node has opened or refused its consumer, or it has ended
     */
    public record Activated(
            Class<?> type,
            String destination,
            boolean isTopic,
            Runnable open,
            CompletionStage<?> answered) {}

    /** Notes the start of a resource adapter. */
    public static void adapterStarted() {
        ADAPTERS.incrementAndGet();
    }

    /** Notes the stop of a resource adapter. */
    public static void adapterStopped() {
        ADAPTERS.decrementAndGet();
    }

    /** Returns whether any bean of this server may be MPREG's. */
    public static boolean hasAdapter() {
        return ADAPTERS.get() > 0;
    }

    /** Tells a watcher of the later activations, as long as its application holds it. */
    public static void watch(Consumer<Activated> watcher) {
        WATCHERS.removeIf(known -> known.refersTo(null));
        WATCHERS.add(new WeakReference<>(watcher));
    }

    /** Tells the watchers of an activation. */
    public static void activated(Activated bean) {
        WATCHERS.stream()
                .map(WeakReference::get)
                .filter(Objects::nonNull)
                .forEach(watcher -> watcher.accept(bean));
    }
}
