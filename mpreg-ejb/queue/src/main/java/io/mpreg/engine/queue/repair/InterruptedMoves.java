package io.mpreg.engine.queue.repair;

import io.mpreg.engine.queue.cluster.send.OrderedSender;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.time.Deadlines;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finishes the batch of a {@link BacklogMove} that a crash, a change of the leader or a lost answer
 * has left open. It does so only while the target remembers the keys of that move. Later the
 * messages stay set aside for an operator, because a repetition could double them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class InterruptedMoves {
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final OrderedSender.Destinations queues;
    private final Function<String, @Nullable LiveQueue> servedHere;
    private final QueueContext shared;
    private final Set<String> due = ConcurrentHashMap.newKeySet();

    public InterruptedMoves(
            OrderedSender.Destinations queues, Function<String, @Nullable LiveQueue> servedHere) {
        this.queues = queues;
        this.servedHere = servedHere;
        this.shared = queues.served().shared();
    }

    /** Looks at a queue that this node may have begun to serve. It does not block. */
    public void changed(String name) {
        LiveQueue queue = servedHere.apply(name);
        if (queue != null
                && !shared.stopping.get()
                && !queue.call(at -> at.repairs().interrupted()).isEmpty()
                && due.add(name)) {
            shared.workers.after(RETRY, () -> resume(name));
        }
    }

    private void resume(String name) {
        due.remove(name);
        LiveQueue queue = servedHere.apply(name);
        if (queue == null || queue.isClosed() || shared.stopping.get()) {
            return;
        }
        Map<Copy, Failures.Move> open = queue.call(at -> at.repairs().interrupted());
        open.entrySet().removeIf(one -> isTooLate(queue, one.getKey(), one.getValue()));
        if (open.isEmpty()) {
            return;
        }
        String target = open.values().iterator().next().target();
        open.values().removeIf(move -> !move.target().equals(target));
        Iterator<Copy> copies = open.keySet().iterator();
        new BacklogMove(
                        queues,
                        queue,
                        target,
                        open.size(),
                        PacedJob.UNLIMITED,
                        () -> Optional.of(copies.next()),
                        true)
                .begin()
                .whenComplete((moved, failure) -> changed(name));
    }

    /*
     * Returns whether the target's deduplication window has passed since the move began. The target
     * could then not recognise a repeat, and would refuse it.
     */
    private boolean isTooLate(LiveQueue queue, Copy copy, Failures.Move move) {
        Duration window = queues.settings(move.target()).orElseGet(queue::settings).dedupeWindow();
        return queue.call(at -> at.repairs().since(copy, move)) >= Deadlines.millis(window);
    }
}
