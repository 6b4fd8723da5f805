package io.mpreg.engine.cache.cluster;

import io.mpreg.engine.cache.cluster.WriteTable.KeyState;
import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.Siblings;
import io.mpreg.engine.cache.cluster.protocol.Touch;
import io.mpreg.engine.cache.cluster.protocol.WriteContent;
import io.mpreg.engine.cache.cluster.protocol.WriteRecord;
import io.mpreg.engine.cache.cluster.protocol.WriteStamp;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.memory.RecentMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The new lifetimes of a region's replicated entries. They travel beside the numbered writes, and
 * are sent again to a peer that has missed messages.
 *
 * <p><b>Threads.</b> Thread-safe; holds one key lock at a time.
 */
final class Lifetimes {

    /**
     * The remaining time below which an entry may expire on a peer before its new lifetime arrives.
     */
    private static final long CLOSE_NANOS = Duration.ofSeconds(2).toNanos();

    /** The limit of lifetimes that wait for their write; the oldest go first. */
    private static final int MAX_EARLY = 256;

    private static final int PART_TOUCHES = 512;

    private final Region region;
    private final WriteTable records;
    private final PeerOutbox outbox;
    private final Map<String, Touch> early =
            Collections.synchronizedMap(RecentMap.lastAdded(MAX_EARLY));
    private volatile boolean used;

    Lifetimes(Region region, WriteTable records, PeerOutbox outbox) {
        this.region = region;
        this.records = records;
        this.outbox = outbox;
    }

    /**
     * Sends a caller's new lifetime of an entry, if that is replicated. The caller holds the key
     * lock.
     */
    void touched(RegionEntry before, RegionEntry after) {
        KeyState held = records.of(after.key());
        // The entry may have expired a moment ago, and is back now.
        if (held == null || (held.visible() != before && !region.isReplicated())) {
            return;
        }
        WriteStamp stamp = records.winningStamp(held);
        boolean close = before.attributes().lifeAt(outbox.clock().nanos()) < CLOSE_NANOS;
        Touch touch =
                new Touch(
                        after.key(),
                        stamp.owner(),
                        stamp.sequence(),
                        outbox.time(),
                        after.attributes(),
                        close ? new WriteContent(after.value(), after.attributes()) : null);
        record(held, touch, after);
        if (!outbox.alone()) {
            outbox.broadcast(new PeerMessage.Touches(region.name(), List.of(touch)));
        }
    }

    void received(Touch touch) {
        KeyRef id = new KeyRef(region.name(), touch.key());
        ReentrantLock keyLock = region.keyLock(id);
        keyLock.lock();
        try {
            // Before the state is read, because it notices an expiry.
            RegionEntry present = region.contents().stored(touch.key());
            KeyState held = records.of(touch.key());
            if (held == null || !touch.isOf(records.winningStamp(held))) {
                used = true;
                early.merge(
                        touch.key(),
                        touch.withoutContent(),
                        BinaryOperator.maxBy(Comparator.comparingLong(Touch::time)));
            } else if (held.visible() == present
                    && (held.touch() == null || held.touch().time() < touch.time())) {
                RegionEntry next = renewed(id, present, touch);
                if (next != null) {
                    record(held, touch, next);
                }
            }
        } finally {
            keyLock.unlock();
        }
    }

    private @Nullable RegionEntry renewed(KeyRef id, @Nullable RegionEntry present, Touch touch) {
        if (present != null) {
            return region.writer().endWith(present, touch.ending());
        }
        WriteContent content = touch.content();
        return content == null || !region.isReplicated()
                ? null
                : region.writer().accept(id, content.value(), content.attributes(), true);
    }

    /**
     * Applies a lifetime that has overtaken the write of its key. The caller holds the key lock.
     */
    void arrived(String key) {
        Touch waiting = used ? early.remove(key) : null;
        if (waiting != null) {
            received(waiting);
        }
    }

    private void record(KeyState held, Touch touch, RegionEntry entry) {
        used = true;
        long now = outbox.clock().nanos();
        WriteContent content = new WriteContent(entry.value(), entry.attributes());
        Siblings siblings =
                held.siblings()
                        .map(
                                write ->
                                        touch.isOf(write.stamp())
                                                ? WriteRecord.live(
                                                        write.key(), write.stamp(), content)
                                                : write);
        records.put(entry.key(), new KeyState(siblings, entry, touch.withoutContent()), now);
        if (!region.contents().holds(entry)) {
            records.evicted(entry, now);
        }
    }

    /** Sends a peer the latest lifetime of each entry that has got one. */
    void repeat(String peer) {
        if (!used) {
            return;
        }
        List<Touch> all = new ArrayList<>();
        records.forEach((key, held) -> Optional.ofNullable(held.touch()).ifPresent(all::add));
        List<PeerMessage> parts = new ArrayList<>();
        for (int from = 0; from < all.size(); from += PART_TOUCHES) {
            parts.add(
                    new PeerMessage.Touches(
                            region.name(),
                            all.subList(from, Math.min(all.size(), from + PART_TOUCHES))));
        }
        if (!parts.isEmpty()) {
            outbox.transfer(peer, region.name(), parts);
        }
    }
}
