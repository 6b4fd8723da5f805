package io.mpreg.engine.queue.host;

import io.mpreg.api.MpregException;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the queues of this node that have had no consumer for their {@code unusedTimeout}. Only
 * the owner of a queue knows all its consumers, so it counts the time, and stores nothing of it. A
 * sweep runs each second while the node serves such a queue.
 *
 * <p><b>Threads.</b> Thread-safe. One sweep runs at a time.
 */
public final class UnusedQueues {
    private static final Logger LOG = System.getLogger(UnusedQueues.class.getName());
    private static final Duration SWEEP = Duration.ofSeconds(1);

    /** The way from a name to its queue. */
    public interface Owner {
        /** Returns the open queue that this node owns or leads; null if there is none. */
        @Nullable LiveQueue servedHere(String name);

        /**
         * Waits until this node can tell whether a queue exists, and returns the means to change
         * it.
         */
        Optional<QueueEditor> editor(String name);

        /** Returns whether this node is alone or with the majority, where consumers look for it. */
        default boolean isWithMajority() {
            return true;
        }
    }

    /** A time in which a queue has had the same {@link QueueState#idleVersion}. */
    private record Lull(LiveQueue queue, long version, long since) {}

    private final QueueContext shared;
    private final Owner owner;
    private final Set<String> watched = new ConcurrentSkipListSet<>();
    private final AtomicBoolean sweeping = new AtomicBoolean();

    /** Used by the sweep. */
    private final Map<String, Lull> lulls = new HashMap<>();

    public UnusedQueues(QueueContext shared, Owner owner) {
        this.shared = shared;
        this.owner = owner;
    }

    /** Notes that the queue of a name, or its owner, may have changed. It does not block. */
    public void changed(String name) {
        if (timeout(owner.servedHere(name)).isPresent()) {
            watched.add(name);
            sweepLater();
        }
    }

    private static Optional<Duration> timeout(@Nullable LiveQueue queue) {
        return queue == null || queue.isClosed()
                ? Optional.empty()
                : queue.settings().unusedTimeout();
    }

    private void sweepLater() {
        if (!watched.isEmpty() && !shared.stopping.get() && sweeping.compareAndSet(false, true)) {
            shared.workers.upkeep(SWEEP, this::sweep);
        }
    }

    private void sweep() {
        try {
            watched.forEach(this::look);
        } finally {
            sweeping.set(false);
            sweepLater();
        }
    }

    private void look(String name) {
        Lull before = lulls.remove(name);
        LiveQueue queue = owner.servedHere(name);
        Optional<Duration> timeout = timeout(queue);
        if (queue == null || timeout.isEmpty()) {
            watched.remove(name);
            // A new queue with this name may have been created since the lookup above, so check
            // once more.
            changed(name);
            return;
        }
        OptionalLong version = queue.call(QueueState::idleVersion);
        if (version.isEmpty() || !owner.isWithMajority() || shared.stopping.get()) {
            return;
        }
        Lull lull =
                before != null && before.queue == queue && before.version == version.getAsLong()
                        ? before
                        : new Lull(queue, version.getAsLong(), shared.now());
        lulls.put(name, lull);
        if (shared.now() >= Deadlines.after(lull.since, timeout.get()) && queue.pins().beginJob()) {
            try {
                delete(lull, timeout.get());
            } finally {
                queue.pins().endJob();
            }
        }
    }

    private void delete(Lull lull, Duration timeout) {
        LiveQueue queue = lull.queue;
        try {
            Optional<QueueEditor> editor = owner.editor(queue.name());
            // The QueueEditor, which does the deletion, was looked up by name. Check that the name
            // still belongs to this queue, so that a newer queue of that name is not deleted.
            if (editor.isPresent()
                    && owner.servedHere(queue.name()) == queue
                    && queue.call(state -> state.beginEnding(lull.version))
                    && editor.get().delete()) {
                LOG.log(
                        Logger.Level.INFO,
                        "queue ''{0}'' is deleted, because it has had no consumer for {1} ms (unusedTimeoutMs)",
                        LogText.of(queue.name()),
                        timeout.toMillis());
            }
        } catch (MpregException e) {
            queue.run(QueueState::cancelEnding);
            LOG.log(Logger.Level.DEBUG, "the deletion of an unused queue is put off", e);
        }
    }
}
