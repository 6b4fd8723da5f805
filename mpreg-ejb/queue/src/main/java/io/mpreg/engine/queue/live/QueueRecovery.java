package io.mpreg.engine.queue.live;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.engine.queue.spi.ContentFingerprint;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredNote;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.Deduplication;
import io.mpreg.engine.time.Deadlines;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Rebuilds the queues from the store. Used by one thread, before clients can reach them. */
public final class QueueRecovery implements QueueStore.Recovery {

    private final QueueContext shared;
    private final Map<String, LiveQueue> byName = new HashMap<>();
    private final Map<Integer, LiveQueue> byNumber = new HashMap<>();
    private final List<StoredNote> notes = new ArrayList<>();
    private int highest;

    public QueueRecovery(QueueContext shared) {
        this.shared = shared;
    }

    /** Creates a recovery that adds stored messages and marks to a running queue. */
    public static QueueRecovery into(LiveQueue queue) {
        QueueRecovery recovery = new QueueRecovery(queue.shared());
        recovery.byNumber.put(queue.number(), queue);
        return recovery;
    }

    public Map<String, LiveQueue> queues() {
        return byName;
    }

    public List<StoredNote> notes() {
        return notes;
    }

    @Override
    public void note(StoredNote note) {
        notes.add(note);
    }

    public int highestNumber() {
        return highest;
    }

    @Override
    public void queue(StoredQueue stored) {
        shared.tookOver(created(stored));
    }

    /** Adds a new queue, which has never had a consumer. */
    public LiveQueue created(StoredQueue stored) {
        LiveQueue queue = new LiveQueue(shared, stored);
        for (QueueBinding binding : stored.bindings()) {
            queue.bindings().bind(binding);
        }
        byName.put(stored.name(), queue);
        byNumber.put(stored.number(), queue);
        highest = Math.max(highest, stored.number());
        return queue;
    }

    @Override
    public void cursor(int number, int bit, byte[] state) {
        LiveQueue queue = byNumber.get(number);
        if (queue != null && queue.stream().isPresent()) {
            queue.run(s -> s.streamGroups().restore(bit, state));
        }
    }

    @Override
    public void message(long ref, StoredHead head, int size, StoredCopies states) {
        add(ref, head, size, states, true);
    }

    /** Adds a stored message that has never been offered to its groups. */
    public void newMessage(long ref, StoredHead head, int size) {
        add(ref, head, size, StoredCopies.FRESH, false);
    }

    private void add(long ref, StoredHead head, int size, StoredCopies states, boolean offered) {
        LiveQueue queue = byNumber.get(head.queue());
        if (queue == null) {
            throw new IllegalArgumentException("there is no queue " + head.queue());
        }
        if (queue.records().isPresent() && queue.records().get().adopt(ref, states)) {
            return;
        }
        // The age comes from the wall clock, which may have been set back since the send, so it
        // could be negative.
        long age = Math.max(0, shared.millis() - head.sentAt());
        Deduplication.FirstSend first = Deduplication.FirstSend.known(head.id());
        List<DedupeKey> pinned = queue.deduplication().lasting(head.terms(), head.id());
        List<DedupeKey> recent = recentKeys(queue, ref, head, age);
        queue.run(
                state -> {
                    long since = state.now() - age;
                    state.deduplication().add(pinned, pinned, first, state.now());
                    state.deduplication().add(recent, List.of(), first, since);
                    state.intake().recover(ref, head, size, since, states, offered);
                });
    }

    /*
     * Returns the deduplication keys of a recovered message that last only for the window; none if
     * that has passed. A fingerprint is computed from the content, so this may read the store.
     */
    private static List<DedupeKey> recentKeys(
            LiveQueue queue, long ref, StoredHead head, long age) {
        if (age >= Deadlines.millis(queue.settings().dedupeWindow())) {
            return List.of();
        }
        return switch (queue.settings().dedupe()) {
            case OFF -> List.of();
            case FINGERPRINT -> List.of(ContentFingerprint.of(queue.read(ref)));
            case ID ->
                    head.terms().guarantee() == Guarantee.EXACTLY_ONCE
                            ? List.of()
                            : List.of(head.terms().givenKey(head.id()));
        };
    }

    @Override
    public void mark(StoredMark mark) {
        LiveQueue queue = byNumber.get(mark.queue());
        if (mark.queue() < StoredQueue.TEMPORARY) {
            highest = Math.max(highest, mark.queue());
        }
        long left = mark.until() - shared.millis();
        if (queue != null && left > 0 && mark.isReceipt()) {
            ReceiptBook.add(queue, List.of(mark));
        } else if (queue != null && left > 0) {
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
