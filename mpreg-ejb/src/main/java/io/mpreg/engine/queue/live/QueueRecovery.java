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
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.time.Deadlines;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The queues as a store remembers them. Used by one thread, before anybody else sees them. */
public final class QueueRecovery implements QueueStore.Recovery {

    private final QueueContext hub;
    private final Map<String, LiveQueue> byName = new HashMap<>();
    private final Map<Integer, LiveQueue> byNumber = new HashMap<>();
    private int highest;

    public QueueRecovery(QueueContext hub) {
        this.hub = hub;
    }

    public Map<String, LiveQueue> queues() {
        return byName;
    }

    public int highestNumber() {
        return highest;
    }

    @Override
    public void queue(StoredQueue stored) {
        LiveQueue queue = new LiveQueue(hub, stored.number(), stored.name(), stored.settings());
        queue.with(
                (stock, after) -> {
                    stock.paused = stored.paused();
                    for (StoredQueue.StoredGroup group : stored.groups()) {
                        stock.groups.add(group.bit(), group.name().orElse(null), hub.now());
                    }
                    return true;
                });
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
        queue.with(
                (stock, after) -> {
                    stock.ledger.force(size);
                    remember(queue, stock, ref, head);
                    // Its age is known by the clock of the machine only, which may have been set
                    // back.
                    long age = Math.max(0, hub.millis() - head.sentAt());
                    stock.accept(ref, head, size, hub.now() - age, null, states, after);
                    return true;
                });
    }

    /* What is still in the queue is known when it comes again. */
    private void remember(LiveQueue queue, QueueState stock, long ref, StoredHead head) {
        PendingSend.First first = PendingSend.First.known(head.id());
        Dedupe dedupe = queue.settings().dedupe();
        long age = Math.max(0, hub.millis() - head.sentAt());
        boolean recent = age < Deadlines.millis(queue.settings().dedupeWindow());
        List<DedupeKey> lasting = stock.seen.lasting(head.terms(), head.id());
        stock.seen.add(lasting, lasting, first, hub.now());
        boolean known = dedupe == Dedupe.ID && !lasting.isEmpty();
        if (dedupe == Dedupe.OFF || known || !recent) {
            return;
        }
        DedupeKey key =
                dedupe == Dedupe.FINGERPRINT
                        ? ContentFingerprint.of(queue.read(ref))
                        : new DedupeKey.Given(
                                head.terms().dedupeId().orElseGet(head.id()::toString));
        stock.seen.add(List.of(key), List.of(), first, hub.now() - age);
    }

    @Override
    public void mark(StoredMark mark) {
        LiveQueue queue = byNumber.get(mark.queue());
        highest = Math.max(highest, mark.queue());
        long left = mark.until() - hub.millis();
        if (queue != null && left > 0) {
            PendingSend.First first = PendingSend.First.known(mark.id());
            queue.with(
                    (stock, after) -> {
                        long now = hub.now();
                        stock.seen.add(mark.key(), first, Deadlines.after(now, left), now);
                        return true;
                    });
        }
    }
}
