package io.mpreg.engine.queue.state;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.DroppedMessage;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.time.Deadlines;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The effects of one step, to be carried out after the lock: store writes in order, events, the
 * next tick and wake-ups. The first write and the first wake-up have their own fields, so most
 * steps allocate no list.
 */
public final class QueueEffects {

    /** The effects of a step that has none; never changed. */
    static final QueueEffects NONE = new QueueEffects();

    private @Nullable ConsumerState wake;
    private @Nullable List<ConsumerState> moreWakes;
    private @Nullable Change change;
    private @Nullable List<Change> moreChanges;

    private @Nullable List<FailedDelivery> failures;

    private @Nullable StreamEffects stream;
    private @Nullable SubscriptionEffects subscription;
    private @Nullable Death death;
    private @Nullable List<String> expiredGroups;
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

    void expired(String group) {
        expiredGroups = expiredGroups == null ? new ArrayList<>(1) : expiredGroups;
        expiredGroups.add(group);
    }

    /** Returns the groups that were deleted for lack of use. The queue is then saved too. */
    public List<String> expiredGroups() {
        return expiredGroups == null ? List.of() : expiredGroups;
    }

    /** Requests a write of the stream's changed cursors. */
    void storeCursors() {
        stream();
    }

    StreamEffects stream() {
        if (stream == null) {
            stream = new StreamEffects();
        }
        return stream;
    }

    /** Returns the effects on the queue's stream; null if there are none. */
    public @Nullable StreamEffects onStream() {
        return stream;
    }

    SubscriptionEffects subscription() {
        if (subscription == null) {
            subscription = new SubscriptionEffects(new ArrayList<>(1), new LinkedHashMap<>(0));
        }
        return subscription;
    }

    /** Returns the effects of a subscription queue's rules; null if there are none. */
    public @Nullable SubscriptionEffects onSubscription() {
        return subscription;
    }

    /** The messages that a subscription queue has given up, and the consumers that it has ended. */
    public record SubscriptionEffects(
            List<DroppedMessage> dropped, Map<ConsumerState, MpregException> ended) {}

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

    /** Returns the failed and returned deliveries to report. */
    public List<FailedDelivery> failures() {
        return failures == null ? List.of() : failures;
    }

    void report(DeliveryState delivery, Optional<String> error, Optional<DeadLetterCause> cause) {
        failures = failures == null ? new ArrayList<>() : failures;
        failures.add(new FailedDelivery(delivery, error, cause));
    }

    /**
     * A delivery that ended without an acknowledgement.
     *
     * @param error the error text; empty if the delivery was only returned
     * @param cause present if the copy has failed for good
     */
    public record FailedDelivery(
            DeliveryState delivery, Optional<String> error, Optional<DeadLetterCause> cause) {}

    /**
     * A copy that the queue has given up.
     *
     * @param count the number of such copies in its step
     */
    public record Death(Ulid id, String group, DeadLetterCause cause, Fate fate, int count) {}

    /** The ends of a copy that has failed. */
    public enum Fate {
        DEAD_LETTER,
        /** Its queue keeps no dead letters. */
        DROPPED,
        /** Its time to live or the retention has ended before its tries. */
        EXPIRED
    }

    void died(Copy copy, String group, DeadLetterCause cause, boolean kept) {
        ended(copy, group, cause, kept ? Fate.DEAD_LETTER : Fate.DROPPED);
    }

    void expired(Copy copy, String group, DeadLetterCause cause) {
        ended(copy, group, cause, Fate.EXPIRED);
    }

    private void ended(Copy copy, String group, DeadLetterCause cause, Fate fate) {
        death = new Death(copy.id(), group, cause, fate, death == null ? 1 : death.count + 1);
    }

    public Optional<Death> lastDeath() {
        return Optional.ofNullable(death);
    }

    void wake(ConsumerState consumer) {
        if (wake == null) {
            wake = consumer;
        } else {
            moreWakes = moreWakes == null ? new ArrayList<>() : moreWakes;
            moreWakes.add(consumer);
        }
    }

    /** Records that a group is done with a message. */
    void finish(long ref, int group) {
        add((store, level, progress) -> store.finish(ref, group, level, progress));
    }

    /** Removes a message from the store and keeps its deduplication marks. */
    void finish(long ref, List<StoredMark> marks) {
        add((store, level, progress) -> store.finish(ref, marks, level, progress));
    }

    void acknowledged(long ref, ConsumerName receiver) {
        change(ref, copies -> copies.acknowledged(receiver));
    }

    /** Records that a consumer is no longer an addressee of a message. */
    void left(long ref, ConsumerName receiver) {
        change(ref, copies -> copies.left(receiver));
    }

    void failed(long ref, int group, Failures failures) {
        change(ref, copies -> copies.failed(group, failures));
    }

    void failed(long ref, ConsumerName receiver, Failures failures) {
        change(ref, copies -> copies.failed(receiver, failures));
    }

    void deadLetter(Copy copy, DeadLetterCause cause) {
        int group = copy.group;
        change(copy.ref, copies -> copies.dead(group, cause));
    }

    private void change(long ref, UnaryOperator<StoredCopies> step) {
        add((store, level, progress) -> store.change(ref, step, level, progress));
    }

    /**
     * Passes the writes to the store.
     *
     * @param progress notified when the last write has reached the level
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

    /** The effects of a step on a stream. Each of them includes a write of the changed cursors. */
    public static final class StreamEffects {
        private List<DyingCopy> dying = List.of();
        private List<String> overtaken = List.of();
        private long trimsTo = -1;

        void bury(DyingCopy copy) {
            dying = with(dying, copy);
        }

        /** Returns the copies whose dead letters have to be stored. */
        public List<DyingCopy> dying() {
            return dying;
        }

        void report(String group) {
            overtaken = with(overtaken, group);
        }

        /** Returns the groups that have begun to miss messages. */
        public List<String> overtaken() {
            return overtaken;
        }

        void trim(long first) {
            trimsTo = first;
        }

        /**
         * Returns the offset up to which to trim after the cursors are stored; negative for none.
         */
        public long trimsTo() {
            return trimsTo;
        }

        private static <T> List<T> with(List<T> some, T next) {
            List<T> more = some.isEmpty() ? new ArrayList<>() : some;
            more.add(next);
            return more;
        }
    }

    /** One store write. */
    @FunctionalInterface
    private interface Change {
        void writeTo(QueueStore store, Durability level, QueueStore.Progress progress);
    }
}
