package io.mpreg.engine.queue.live;

import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.engine.queue.spi.ContentFingerprint;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.Deduplication;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.time.Deadlines;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The queues as a store remembers them. Used by one thread, before anybody else sees them. */
public final class QueueRecovery implements QueueStore.Recovery {

    private final QueueContext shared;
    private final Map<String, LiveQueue> byName = new HashMap<>();
    private final Map<Integer, LiveQueue> byNumber = new HashMap<>();
    private int highest;

    public QueueRecovery(QueueContext shared) {
        this.shared = shared;
    }

    public Map<String, LiveQueue> queues() {
        return byName;
    }

    public int highestNumber() {
        return highest;
    }

    @Override
    public void queue(StoredQueue stored) {
        LiveQueue queue = new LiveQueue(shared, stored);
        for (QueueBinding binding : stored.bindings()) {
            queue.bindings().bind(binding);
        }
        byName.put(stored.name(), queue);
        byNumber.put(stored.number(), queue);
        highest = Math.max(highest, stored.number());
    }

    @Override
    public void message(long ref, StoredHead head, int size, StoredCopies states) {
        LiveQueue queue = byNumber.get(head.queue());
        if (queue == null) {
            throw new IllegalArgumentException("there is no queue " + head.queue());
        }
        queue.run(
                state -> {
                    remember(queue, state, ref, head);
                    // Its age is known by the clock of the machine only, which may have been set
                    // back.
                    long age = Math.max(0, shared.millis() - head.sentAt());
                    state.recover(ref, head, size, state.now() - age, states);
                });
    }

    /* What is still in the queue is known when it comes again. */
    private void remember(LiveQueue queue, QueueState state, long ref, StoredHead head) {
        Deduplication.FirstSend first = Deduplication.FirstSend.known(head.id());
        Dedupe dedupe = queue.settings().dedupe();
        long age = Math.max(0, shared.millis() - head.sentAt());
        boolean recent = age < Deadlines.millis(queue.settings().dedupeWindow());
        List<DedupeKey> lasting = state.deduplication().lasting(head.terms(), head.id());
        state.deduplication().add(lasting, lasting, first, state.now());
        boolean known = dedupe == Dedupe.ID && !lasting.isEmpty();
        if (dedupe == Dedupe.OFF || known || !recent) {
            return;
        }
        DedupeKey key =
                dedupe == Dedupe.FINGERPRINT
                        ? ContentFingerprint.of(queue.read(ref))
                        : new DedupeKey.Given(
                                head.terms().dedupeId().orElseGet(head.id()::toString));
        state.deduplication().add(List.of(key), List.of(), first, state.now() - age);
    }

    @Override
    public void mark(StoredMark mark) {
        LiveQueue queue = byNumber.get(mark.queue());
        highest = Math.max(highest, mark.queue());
        long left = mark.until() - shared.millis();
        if (queue != null && left > 0) {
            Deduplication.FirstSend first = Deduplication.FirstSend.known(mark.id());
            queue.run(
                    state -> {
                        long now = state.now();
                        state.deduplication()
                                .add(mark.key(), first, Deadlines.after(now, left), now);
                    });
        }
    }
}
