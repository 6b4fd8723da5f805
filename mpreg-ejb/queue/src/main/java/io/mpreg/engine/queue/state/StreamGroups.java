package io.mpreg.engine.queue.state;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.state.Copy.Event;
import io.mpreg.engine.queue.state.GroupCursor.Standing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The positions of a stream's groups: their creation, seeks, deletion and stored form. Guarded by
 * the queue's lock.
 *
 * <p>A named group without a stored cursor stands at offset 0. It is older than the stream, or came
 * with its definition. So the definition names a new group only once its cursor is stored.
 */
public final class StreamGroups {

    private final String queue;
    private final StreamFeeds feeds;
    private final ConsumerGroups groups;
    private final CopyLifecycle copies;
    private final Deliveries deliveries;
    private final HeldCopies holds;
    private final QueueStep step;

    /** The cursors of deleted groups by number, until another group takes the number. */
    private final Map<Integer, GroupFeed> deleted = new TreeMap<>();

    private final Map<Integer, CursorParts> parts = new TreeMap<>();
    private long highestEpoch;

    /**
     * A cursor on its way to the store.
     *
     * @param isFirst true if its feed waits for {@link #stored}
     * @param parts the records to store before the state, by number
     * @param obsolete the records to remove after it
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    public record Write(
            int number,
            GroupFeed feed,
            byte[] state,
            boolean isFirst,
            Map<Integer, byte[]> parts,
            List<Integer> obsolete) {

        /** Returns whether {@link #stored} has to hear of it. */
        public boolean isAwaited() {
            return isFirst || !parts.isEmpty() || !obsolete.isEmpty();
        }
    }

    StreamGroups(
            String queue,
            CopyLifecycle copies,
            ConsumerGroups groups,
            Deliveries deliveries,
            HeldCopies holds,
            QueueStep step,
            StreamFeeds feeds) {
        this.queue = queue;
        this.feeds = feeds;
        this.groups = groups;
        this.copies = copies;
        this.deliveries = deliveries;
        this.holds = holds;
        this.step = step;
    }

    /** Puts the groups of a queue that has just become a stream before its first message. */
    public void beginAtZero() {
        for (ConsumerGroup group : groups.all()) {
            Standing standing = group.name == null ? Standing.RESERVED : Standing.CLAIMED;
            place(
                    group,
                    new GroupCursor(standing, Optional.ofNullable(group.name), ++highestEpoch, 0));
        }
    }

    /**
     * Prepares a group for a consumer, and returns its position. Only its first consumer chooses.
     *
     * @param wanted empty for the end of the stream, or the position that was reserved for the
     *     group
     */
    public StreamStart enter(String name, Optional<StreamStart> wanted) {
        feeds.refresh();
        ConsumerGroup group = groups.reserve(name);
        GroupFeed feed = group.feed;
        if (feed != null && feed.cursor().standing() == Standing.CLAIMED) {
            return new StreamStart(feed.cursor().lowest(feeds.store.first()), false);
        }
        if (feed != null && wanted.isEmpty()) {
            place(group, feed.cursor().claimedBy(name, ++highestEpoch));
            return new StreamStart(feed.cursor().lowest(feeds.store.first()), false);
        }
        StreamStart start = wanted.orElse(new StreamStart(feeds.end, false));
        place(group, fresh(Standing.CLAIMED, name, start.offset()));
        return start;
    }

    /** Creates a missing group ahead of its first consumer, who may choose another position. */
    public void reserve(String name, long offset) {
        feeds.refresh();
        ConsumerGroup group = groups.reserve(name);
        GroupFeed feed = group.feed;
        if (feed == null) {
            place(group, fresh(Standing.RESERVED, name, offset));
        } else if (feed.cursor().group().isEmpty()) {
            place(group, fresh(Standing.RESERVED, name, feed.cursor().lowest()));
        }
    }

    /** Moves a group to an offset, and creates it if necessary. */
    public void seek(String name, long offset) {
        feeds.refresh();
        ConsumerGroup group = groups.reserve(name);
        GroupFeed feed = group.feed;
        place(
                group,
                feed == null || feed.cursor().group().isEmpty()
                        ? fresh(Standing.CLAIMED, name, offset)
                        : feed.cursor().movedTo(offset, Standing.CLAIMED, ++highestEpoch));
    }

    /** Closes offsets whose messages a group has settled in another part of the stream. */
    public void skip(String name, List<Long> offsets) {
        ConsumerGroup group = groups.find(name).orElse(null);
        if (group == null || group.feed == null) {
            return;
        }
        if (group.feed.cursor().standing() == Standing.RESERVED) {
            place(group, group.feed.cursor().claimedBy(name, ++highestEpoch));
        }
        offsets.forEach(group.feed::skip);
        step.effects().storeCursors();
    }

    /** Moves all groups to the end, has the store trim up to it, and counts the messages. */
    long purge() {
        feeds.refresh();
        for (ConsumerGroup group : groups.all()) {
            if (group.feed != null) {
                GroupCursor cursor = group.feed.cursor();
                place(group, cursor.movedTo(feeds.end, cursor.standing(), ++highestEpoch));
            }
        }
        step.effects().stream().trim(feeds.end);
        return Math.max(0, feeds.end - feeds.store.first());
    }

    private GroupCursor fresh(Standing standing, String name, long offset) {
        return new GroupCursor(standing, Optional.of(name), ++highestEpoch, offset);
    }

    private void place(ConsumerGroup group, GroupCursor cursor) {
        feeds.replace(group, new GroupFeed(cursor, feeds.end, false));
        deleted.remove(group.bit);
        step.effects().storeCursors();
    }

    /**
     * Deletes a group with its dead letters, which a redrive could only give to a group that has
     * had them. Returns false if there is no such group.
     */
    public boolean delete(String name) {
        Optional<ConsumerGroup> found = groups.find(name);
        if (found.isEmpty()) {
            return false;
        }
        ConsumerGroup group = found.get();
        if (!group.consumers.isEmpty()) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "group '"
                            + name
                            + "' of stream '"
                            + queue
                            + "' has consumers; close them before you delete it",
                    Map.of("queue", queue, "group", name));
        }
        if (holds.hasAny(group)) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "transactions hold messages of group '"
                            + name
                            + "' of stream '"
                            + queue
                            + "'; delete it when they have ended",
                    Map.of("queue", queue, "group", name));
        }
        remove(group);
        markDeleted(group.bit, Optional.of(name));
        return true;
    }

    /** A group's number and its present epoch. */
    public record Place(int number, long epoch) {}

    public Optional<Place> placeOf(String name) {
        return groups.find(name)
                .flatMap(
                        group ->
                                Optional.ofNullable(group.feed)
                                        .map(feed -> new Place(group.bit, feed.cursor().epoch())));
    }

    /** Returns whether a group has settled an offset, or has begun behind it. */
    public boolean hasPassed(String name, long offset) {
        return groups.find(name)
                .map(group -> group.feed)
                .filter(feed -> feed.cursor().lowest(offset) != offset)
                .isPresent();
    }

    public boolean exists(String name) {
        return groups.find(name).isPresent();
    }

    /** Returns whether a group was deleted, as long as no other one has taken its number. */
    public boolean isDeleted(String name) {
        return groups.find(name).isEmpty()
                && deleted.values().stream()
                        .anyMatch(feed -> feed.cursor().group().equals(Optional.of(name)));
    }

    private void markDeleted(int number, Optional<String> name) {
        GroupCursor tombstone = new GroupCursor(Standing.DELETED, name, ++highestEpoch, 0);
        deleted.put(number, new GroupFeed(tombstone, 0, false));
        step.effects().storeCursors();
    }

    private void remove(ConsumerGroup group) {
        feeds.replace(group, null);
        for (DeliveryState delivery : deliveries.of(group)) {
            deliveries.settle(delivery);
            copies.fire(delivery.copy(), Event.DISCARD);
        }
        copies.waiting(group).forEach(copy -> copies.fire(copy, Event.DISCARD));
        for (DeadLetters.Dead dead : copies.dead.all()) {
            if (dead.copy().group == group.bit) {
                copies.dead.remove(dead);
                copies.fire(dead.copy(), Event.DISCARD);
            }
        }
        groups.remove(group);
        if (groups.all().isEmpty()) {
            groups.add(group.bit, null, step.now());
        }
    }

    // The store

    /**
     * Returns the cursors that have changed since the last call.
     *
     * @param all true for the unchanged ones too
     */
    public List<Write> takeChanged(boolean all) {
        List<Write> writes = new ArrayList<>(1);
        forEachCursor(
                (number, feed) -> {
                    if (feed.takeChange() || all) {
                        writes.add(partsOf(number).write(feed, highestEpoch));
                    }
                });
        return writes;
    }

    private CursorParts partsOf(int number) {
        return parts.computeIfAbsent(number % StreamStore.FIRST_PART, CursorParts::new);
    }

    private void forEachCursor(BiConsumer<Integer, GroupFeed> sink) {
        for (ConsumerGroup group : groups.all()) {
            if (group.feed != null && group.feed.cursor().epoch() > 0) {
                sink.accept(group.bit, group.feed);
            }
        }
        deleted.forEach(sink);
    }

    /** Makes the cursors of failed writes count as changed again. */
    public void failed(List<Write> writes) {
        for (Write write : writes) {
            write.feed.notWritten();
            partsOf(write.number).failed(write);
        }
    }

    /** Lets the groups of stored cursors load, and the definition name them. */
    public void stored(List<Write> writes) {
        for (Write write : writes) {
            write.feed.stored();
            partsOf(write.number).stored(write);
        }
        for (ConsumerGroup group : groups.all()) {
            if (group.feed != null && group.feed.isStored()) {
                group.unlisted &= group.feed.cursor().group().isEmpty();
                groups.wakeToLoad(group);
            }
        }
    }

    /** Returns whether the store has the present epoch of a group. */
    public boolean isStored(String name) {
        return groups.find(name).map(group -> group.feed).map(GroupFeed::isStored).orElse(false);
    }

    /** Takes a cursor that a start has found. It wins where the definition is behind it. */
    public void restore(int number, byte[] state) {
        if (number >= StreamStore.FIRST_PART) {
            partsOf(number).found(number, state);
            return;
        }
        GroupCursor cursor = take(partsOf(number).read(state));
        Optional<ConsumerGroup> named = cursor.group().flatMap(groups::find);
        if (cursor.standing() == Standing.DELETED) {
            named.filter(group -> group.bit == number).ifPresent(this::remove);
            deleted.put(number, new GroupFeed(cursor, 0, true));
            return;
        }
        // The stored queue definition may be older than the cursors. If a group was deleted and
        // created again, the definition may list its name under the old number. The cursor is
        // authoritative, so remove the name from the group with the old number.
        named.filter(group -> group.bit != number)
                .ifPresent(
                        group -> {
                            group.name = null;
                            group.feed = null;
                        });
        if ((groups.mask() & 1L << number) == 0) {
            groups.add(number, null, step.now());
        }
        ConsumerGroup group = groups.at(number);
        group.name = cursor.group().orElse(group.name);
        feeds.replace(group, new GroupFeed(cursor, feeds.end, true));
        markSeen(group);
    }

    /*
     * After a restart or a move to this node, any unsettled message may have been delivered before.
     * So all are flagged as redelivered, unless the group has had neither a consumer nor a seek.
     */
    private void markSeen(ConsumerGroup group) {
        if (group.feed != null && group.feed.cursor().standing() == Standing.CLAIMED) {
            group.feed.seenBelow(feeds.store.next());
        }
    }

    private GroupCursor take(GroupCursor.Found found) {
        highestEpoch = Math.max(highestEpoch, found.highestEpoch());
        return found.cursor();
    }

    // Moves

    /** Returns all cursors in their stored form. */
    public List<byte[]> export() {
        List<byte[]> all = new ArrayList<>();
        forEachCursor((number, feed) -> all.add(feed.cursor().toBytes(highestEpoch)));
        return all;
    }

    /** Takes the cursors of the stream's former owner, whose groups may have had other numbers. */
    public void adopt(List<byte[]> states) {
        for (byte[] state : states) {
            GroupCursor cursor = take(GroupCursor.read(state));
            if (cursor.standing() != Standing.DELETED) {
                cursor.group()
                        .map(groups::reserve)
                        .or(groups::unnamed)
                        .ifPresent(group -> place(group, cursor));
            }
        }
        groups.all().forEach(this::markSeen);
        // Read the log's bounds only now that the cursors are in place. Earlier, the groups stood
        // at offset 0 and would have counted the trimmed messages as missed.
        feeds.refresh();
        // Each new or repositioned cursor gets the stream's next epoch number, and no number may be
        // used twice. The highest one so far is stored only as a field of each cursor. The former
        // owner may have sent only cursors of deleted groups, which are not kept. So store a cursor
        // that belongs to no group, or a restart could lose that number.
        markDeleted(StreamStore.OWN_CURSOR, Optional.empty());
    }
}
