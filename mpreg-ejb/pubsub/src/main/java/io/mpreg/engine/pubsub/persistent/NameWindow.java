package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries that one subscriber has from its queue: those that wait for the listener, and
 * those that its client has to acknowledge by their marks. It asks for no more than the listener
 * may get, so that the rest waits on disk and under the queue's rules.
 *
 * <p><b>Threads.</b> Guarded by the lock of its feed.
 */
final class NameWindow {

    private static final int SIZE = 256;

    /**
     * A delivery with its message. A repeated one has come before, with the messages of the past.
     */
    record Item(NodeDelivery delivery, UnifiedMessage message, boolean replayed, boolean repeated) {
        Item asReplayed() {
            return new Item(delivery, message, true, repeated);
        }
    }

    private record Marked(long mark, Item item) {}

    private record FirstCopy(String copying, int content) {}

    private final ArrayDeque<Item> waiting = new ArrayDeque<>();
    private final ArrayDeque<Marked> marked = new ArrayDeque<>();

    /** The credit that the queue has. */
    private int asked;

    private NameStart start = NameStart.EMPTY;

    /** The deliveries since the start. */
    private long received;

    /** The copy that came first of each message of the past. */
    private final Map<Ulid, FirstCopy> firstCopies = new HashMap<>(0);

    /** Begins the deliveries to a new listener, for which all present ones are replayed. */
    void begin(NameStart next) {
        start = next;
        received = 0;
        firstCopies.clear();
        for (int left = waiting.size(); left > 0; left--) {
            waiting.add(waiting.remove().asReplayed());
        }
    }

    void add(NodeDelivery delivery, UnifiedMessage message) {
        asked = Math.max(0, asked - 1);
        boolean repeated = start.past().contains(message.id()) && isSecondCopy(delivery, message);
        boolean replayed = received < start.replays() && message.timestamp() <= start.until();
        waiting.add(new Item(delivery, message, replayed, repeated));
        received++;
    }

    /* The copy that another node has sent may arrive at any later time. A redelivery is no second copy, and neither is other content under the same id. */
    private boolean isSecondCopy(NodeDelivery delivery, UnifiedMessage message) {
        FirstCopy copy =
                new FirstCopy(
                        QueuedPublication.copying(delivery.headers()),
                        message.payload().hashCode());
        FirstCopy first = firstCopies.computeIfAbsent(message.id(), id -> copy);
        return !first.copying.equals(copy.copying) && first.content == copy.content;
    }

    /**
     * Returns the further credit that the queue has to get for a listener's credit, and counts it
     * as given.
     */
    int ask(long credit) {
        int wanted = (int) Math.min(credit, SIZE);
        int present = asked + waiting.size();
        int more = present <= wanted / 2 ? wanted - present : 0;
        asked += more;
        return more;
    }

    int waiting() {
        return waiting.size();
    }

    /** Removes the next delivery that its queue has not taken back; null if there is none. */
    @Nullable Item poll() {
        Item next = waiting.poll();
        while (next != null && next.delivery.isSettled()) {
            next = waiting.poll();
        }
        return next;
    }

    /** Puts deliveries back at the front. */
    void putBack(List<Item> items) {
        for (int i = items.size() - 1; i >= 0; i--) {
            waiting.addFirst(items.get(i));
        }
    }

    /** Keeps a delivery until a mark, which is higher than all before it, is acknowledged. */
    void mark(long mark, Item item) {
        // Those of a former owner come again, and their client may never acknowledge.
        dropVoidMarks();
        marked.add(new Marked(mark, item));
    }

    /** Forgets the first marks whose deliveries have ended. */
    void dropVoidMarks() {
        while (!marked.isEmpty() && marked.element().item.delivery.isSettled()) {
            marked.remove();
        }
    }

    /** Returns the first mark above one whose delivery goes on; the highest number for none. */
    long validMarkAfter(long mark) {
        return marked.stream()
                .filter(one -> one.mark > mark && !one.item.delivery.isSettled())
                .mapToLong(Marked::mark)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    Optional<Item> withMark(long mark) {
        return marked.stream().filter(one -> one.mark == mark).map(Marked::item).findFirst();
    }

    int marked() {
        return marked.size();
    }

    /**
     * Removes and returns the delivery with a mark and all before it. A mark that is not here
     * removes none, because it says nothing about messages that were sent again under new marks.
     */
    List<NodeDelivery> removeThrough(long mark) {
        List<Marked> before = marked.stream().takeWhile(one -> one.mark <= mark).toList();
        if (before.isEmpty() || before.get(before.size() - 1).mark != mark) {
            return List.of();
        }
        before.forEach(one -> marked.remove());
        return before.stream().map(one -> one.item.delivery).toList();
    }

    /** Makes the deliveries with marks wait again. */
    void recall() {
        putBack(marked.stream().map(Marked::item).toList());
        marked.clear();
    }

    void clear() {
        waiting.clear();
        marked.clear();
    }
}
