package io.mpreg.engine.queue.state;

import io.mpreg.api.queue.Durability;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.time.Deadlines;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What has to be done without the queue's lock after something was done under it. */
public final class QueueEffects {

    /** The effects of a step that has none; never changed. */
    static final QueueEffects NONE = new QueueEffects();

    private @Nullable ConsumerState wake;
    private @Nullable List<ConsumerState> moreWakes;
    private @Nullable Change change;
    private @Nullable List<Change> moreChanges;

    private @Nullable List<FailedDelivery> failures;

    private boolean savesQueue;
    private long nextTick = Deadlines.NEVER;

    QueueEffects() {}

    void saveQueue() {
        savesQueue = true;
    }

    /** Returns whether the queue's definition has to be stored again. */
    public boolean savesQueue() {
        return savesQueue;
    }

    void tickAt(long due) {
        nextTick = due;
    }

    /**
     * Returns the monotonic time by which a tick is needed, or {@link Deadlines#NEVER} for no
     * change.
     */
    public long nextTick() {
        return nextTick;
    }

    /** Deliveries that did not end well. */
    public List<FailedDelivery> failures() {
        return failures == null ? List.of() : failures;
    }

    void report(DeliveryState delivery, Optional<String> error, Optional<DeadLetterCause> cause) {
        failures = failures == null ? new ArrayList<>() : failures;
        failures.add(new FailedDelivery(delivery, error, cause));
    }

    /**
     * A delivery that did not end well.
     *
     * @param error why it failed; empty if it was only returned
     * @param cause set if the message is a dead letter now
     * @param place the place of its event, before those of whatever the message does next
     */
    public record FailedDelivery(
            DeliveryState delivery, Optional<String> error, Optional<DeadLetterCause> cause) {}

    void wake(ConsumerState consumer) {
        if (wake == null) {
            wake = consumer;
        } else {
            moreWakes = moreWakes == null ? new ArrayList<>() : moreWakes;
            moreWakes.add(consumer);
        }
    }

    /** A group is done with a message. */
    void finish(long ref, int group) {
        add((store, level, progress) -> store.finish(ref, group, level, progress));
    }

    /** Everyone is done with a message. */
    void finish(long ref, List<StoredMark> marks) {
        add((store, level, progress) -> store.finish(ref, marks, level, progress));
    }

    void acknowledged(long ref, ConsumerName receiver) {
        add((store, level, progress) -> store.acknowledged(ref, receiver, level, progress));
    }

    /** Somebody is not an addressee of a message any more. */
    void left(long ref, ConsumerName receiver) {
        add((store, level, progress) -> store.left(ref, receiver, level, progress));
    }

    void failed(Copy copy) {
        long ref = copy.ref;
        int group = copy.group;
        int times = copy.failed;
        add((store, level, progress) -> store.failed(ref, group, times, level, progress));
    }

    void deadLetter(Copy copy, DeadLetterCause cause) {
        long ref = copy.ref;
        int group = copy.group;
        add((store, level, progress) -> store.deadLetter(ref, group, cause, level, progress));
    }

    /**
     * Tells the store.
     *
     * @param progress learns when the last change is as safe as the level says
     */
    public void writeTo(QueueStore store, Durability level, QueueStore.Progress progress) {
        if (change == null) {
            progress.reached(0, level);
        } else if (moreChanges == null) {
            change.writeTo(store, level, progress);
        } else {
            change.writeTo(store, level, QueueStore.Progress.IGNORED);
            for (int i = 0; i < moreChanges.size(); i++) {
                boolean last = i == moreChanges.size() - 1;
                moreChanges
                        .get(i)
                        .writeTo(store, level, last ? progress : QueueStore.Progress.IGNORED);
            }
        }
    }

    public void wakeAll() {
        if (wake != null) {
            wake.wake();
        }
        if (moreWakes != null) {
            moreWakes.forEach(ConsumerState::wake);
        }
    }

    private void add(Change next) {
        if (change == null) {
            change = next;
        } else {
            moreChanges = moreChanges == null ? new ArrayList<>() : moreChanges;
            moreChanges.add(next);
        }
    }

    /** Something that the store has to be told. */
    @FunctionalInterface
    private interface Change {
        void writeTo(QueueStore store, Durability level, QueueStore.Progress progress);
    }
}
