package io.mpreg.engine.queue.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The consumers that share the messages of a queue. A queue nobody has consumed from yet has one
 * without a name, which the first consumer gives it. Guarded by the queue's lock.
 */
public final class ConsumerGroup {

    final int bit;
    final boolean byPriority;
    final ReadyCopies ready;
    final List<ConsumerState> consumers = new ArrayList<>(1);

    /** Those that could take something if there were something. */
    final ArrayDeque<ConsumerState> idle = new ArrayDeque<>(1);

    @Nullable String name;

    /** Since when nobody is there, in the queue's time. */
    long emptySince;

    private int turn;

    ConsumerGroup(int bit, boolean byPriority, @Nullable String name, long now) {
        this.bit = bit;
        this.byPriority = byPriority;
        this.ready = new ReadyCopies(byPriority);
        this.name = name;
        this.emptySince = now;
    }

    /** One that waits for work, which it has now. */
    @Nullable ConsumerState nextIdle() {
        ConsumerState consumer = idle.pollFirst();
        if (consumer != null) {
            consumer.activity = ConsumerState.Activity.BUSY;
        }
        return consumer;
    }

    /**
     * The next in turn that has room for a message that cannot wait.
     *
     * @param active how many of them take part at present
     */
    @Nullable ConsumerState nextForUrgent(int active) {
        for (int i = 0; i < active; i++) {
            turn = (turn + 1) % active;
            ConsumerState consumer = consumers.get(turn);
            if (consumer.acceptsUrgent()) {
                return consumer;
            }
        }
        return null;
    }
}
