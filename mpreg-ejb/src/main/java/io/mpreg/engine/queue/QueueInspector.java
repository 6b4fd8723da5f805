package io.mpreg.engine.queue;

import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.state.BrowsePosition;
import io.mpreg.engine.queue.state.BrowseSelection;
import io.mpreg.engine.queue.state.ConsumerGroup;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.QueueCounters;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.queue.state.ReadyCopies;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Looks at what a queue holds, and empties it. */
public final class QueueInspector {

    /** How many messages are looked for under the lock at a time. */
    private static final int TOGETHER = 1_000;

    private final LiveQueue queue;

    QueueInspector(LiveQueue queue) {
        this.queue = queue;
    }

    QueueInfo info() {
        return queue.with(
                (stock, after) ->
                        new QueueInfo(queue.name(), queue.settings(), stats(stock), stock.paused));
    }

    private QueueStats stats(QueueState stock) {
        QueueCounters counts = stock.counts;
        long now = queue.hub().now();
        return new QueueStats(
                counts.sent,
                counts.delivered,
                counts.acknowledged,
                counts.failed,
                counts.expired,
                counts.requeued,
                counts.deadLettered,
                stock.ledger.waiting,
                stock.timeouts.size(),
                oldestAge(stock),
                counts.successRate(),
                counts.sending.perSecond(now),
                counts.delivering.perSecond(now),
                counts.acknowledging.perSecond(now),
                counts.processingMs(50),
                counts.processingMs(95),
                counts.processingMs(99));
    }

    private long oldestAge(QueueState stock) {
        long now = queue.hub().now();
        long millis = queue.hub().millis();
        long[] oldest = {0};
        Consumer<Copy> look = e -> oldest[0] = Math.max(oldest[0], e.age(now, millis));
        // A line is in the order of sending but for what was delayed, so its head will do.
        eachLine(
                stock,
                line ->
                        line.forEach(
                                entry -> {
                                    look.accept(entry);
                                    return false;
                                }));
        stock.agenda.forEachDelayed(look);
        stock.homeless.forEach(look);
        stock.absent.all().forEach(look);
        return oldest[0];
    }

    /** The first messages that wait, those that are delayed last. */
    List<WaitingMessage> browse(int limit) {
        List<WaitingMessage> shown = new ArrayList<>();
        browse(limit, BrowsePosition.START, shown::add);
        return shown;
    }

    /**
     * Shows messages that wait.
     *
     * @param after where the page before ended
     * @param sink takes the next one; false if it has no room for it
     * @return where this page ended; empty if there is no more
     */
    Optional<BrowsePosition> browse(
            int limit, BrowsePosition after, Predicate<? super WaitingMessage> sink) {
        BrowsePosition last = after;
        for (int left = limit; left > 0; left -= TOGETHER) {
            int most = Math.min(left, TOGETHER);
            BrowsePosition from = last;
            BrowseSelection next = queue.with((stock, aftermath) -> next(stock, most, from));
            for (Map.Entry<BrowsePosition, Copy> found : next.entries().entrySet()) {
                Copy entry = found.getValue();
                MessageContent content = entry.cached;
                if (content == null && entry.isWaiting()) {
                    content = queue.read(entry.ref);
                }
                if (content != null && !sink.test(message(entry, content))) {
                    return Optional.of(last);
                }
                last = found.getKey();
            }
            if (next.isComplete()) {
                return Optional.empty();
            }
        }
        return Optional.of(last);
    }

    private static WaitingMessage message(Copy entry, MessageContent content) {
        return new WaitingMessage(
                entry.id(),
                content.topic(),
                content.payload(),
                content.headers(),
                entry.terms.priority(),
                entry.failed,
                Instant.ofEpochMilli(entry.sentAt));
    }

    private static BrowseSelection next(QueueState stock, int limit, BrowsePosition after) {
        BrowseSelection next =
                new BrowseSelection(limit, after, QueueState.byPriority(stock.settings));
        if (!after.delayed()) {
            eachLine(stock, line -> line.after(after, next::offer, next::offer));
            stock.homeless.forEach(next::offer);
            stock.absent.forEach(
                    entry -> {
                        next.offer(entry);
                        return true;
                    });
        }
        if (next.isComplete()) {
            stock.agenda.forEachDelay(
                    due -> next.offer(new BrowsePosition(true, due.at, due.number), due.entry));
        }
        return next;
    }

    /** Removes all that waits, and returns how many messages that were. */
    long purge() {
        return queue.with(
                (stock, after) -> {
                    long before = stock.ledger.waiting;
                    List<Copy> all = new ArrayList<>();
                    eachLine(stock, line -> all.addAll(line.all()));
                    all.addAll(stock.homeless);
                    all.addAll(stock.absent.all());
                    all.addAll(stock.agenda.allDelayed());
                    all.forEach(
                            entry -> {
                                if (entry.isWaiting()) {
                                    stock.exits.remove(entry, after);
                                }
                            });
                    return before - stock.ledger.waiting;
                });
    }

    public static void eachLine(QueueState stock, Consumer<ReadyCopies> sink) {
        for (ConsumerGroup group : stock.groups.all()) {
            sink.accept(group.line);
            group.consumers.forEach(consumer -> sink.accept(consumer.line));
        }
    }
}
