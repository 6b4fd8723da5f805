package io.mpreg.engine.queue.state;

import io.mpreg.api.Ulid;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.queue.spi.DedupeKey.Receipt;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMark;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The last messages that a queue has stored and that a merge may bring again. Guarded by the
 * queue's lock. All times are milliseconds since 1970.
 *
 * <p>A receipt says that its message is in this queue or has ended. So a queue cancels its receipts
 * before it gives messages away, which may come back. Only those of the highest epoch count.
 */
public final class MergeReceipts {
    private static final long LIFE = Duration.ofDays(30).toMillis();

    /** The most by which a time slips when it is converted between the clocks of nodes. */
    private static final long SLIP = Duration.ofSeconds(20).toMillis();

    private final Map<Message, Taken> merged = RecentMap.lastAdded(StoredMark.MAX_RECEIPTS);

    /** The share of sends. Their twins end a backlog, whose merge must not displace them. */
    private final Map<Message, Taken> sent = RecentMap.lastAdded(StoredMark.MAX_RECEIPTS);

    private long epoch;

    private record Message(Ulid id, long print) {}

    private record Taken(long groups, long until) {
        Taken and(Taken other) {
            return new Taken(groups | other.groups, Math.max(until, other.until));
        }
    }

    /** Returns a receipt for a message that is stored now. It counts once it is added. */
    public StoredMark issue(int queue, Ulid id, long print, long groups, long now) {
        return mark(queue, new Message(id, print), new Taken(groups, now + LIFE));
    }

    /** Returns the receipt of another part as one of this queue, unless it has that already. */
    public Optional<StoredMark> inherit(int queue, StoredMark theirs, long groups) {
        Message message = new Message(theirs.id(), ((Receipt) theirs.key()).print());
        Taken mine = shareOf(message).get(message);
        return (groups & ~(mine == null ? 0 : mine.groups)) == 0
                ? Optional.empty()
                : Optional.of(mark(queue, message, new Taken(groups, theirs.until())));
    }

    /** Adds a stored receipt. */
    public void add(StoredMark mark) {
        add(mark, false);
    }

    /** Adds the receipt of a send that a former home may have too. */
    public void addOfSend(StoredMark mark) {
        add(mark, true);
    }

    private void add(StoredMark mark, boolean ofSend) {
        Receipt receipt = (Receipt) mark.key();
        if (receipt.epoch() > epoch) {
            epoch = receipt.epoch();
            merged.clear();
            sent.clear();
        }
        if (receipt.epoch() == epoch) {
            Message message = new Message(mark.id(), receipt.print());
            (ofSend ? sent : shareOf(message))
                    .merge(message, new Taken(receipt.groups(), mark.until()), Taken::and);
        }
    }

    private Map<Message, Taken> shareOf(Message message) {
        return sent.containsKey(message) ? sent : merged;
    }

    private Stream<Map.Entry<Message, Taken>> all() {
        return Stream.concat(merged.entrySet().stream(), sent.entrySet().stream());
    }

    /** Returns the groups that have had a message. One that was sent after its receipt is new. */
    public long groups(StoredHead head, long print, long now) {
        Message message = new Message(head.id(), print);
        Taken taken = shareOf(message).get(message);
        return taken == null || taken.until <= now || head.sentAt() > taken.until - LIFE + SLIP
                ? 0
                : taken.groups;
    }

    /** Returns the mark that cancels all receipts and outlasts them; empty if there are none. */
    public Optional<StoredMark> cancellation(int queue) {
        Receipt nothing = new Receipt(epoch + 1, 0, 0);
        return all().map(one -> one.getValue().until)
                .max(Long::compare)
                .map(last -> new StoredMark(queue, nothing, new Ulid(0, 0), last + SLIP));
    }

    List<StoredMark> marks(int queue, long now) {
        return all().filter(one -> one.getValue().until > now)
                .map(one -> mark(queue, one.getKey(), one.getValue()))
                .toList();
    }

    private StoredMark mark(int queue, Message message, Taken taken) {
        return new StoredMark(
                queue, new Receipt(epoch, message.print, taken.groups), message.id, taken.until);
    }
}
