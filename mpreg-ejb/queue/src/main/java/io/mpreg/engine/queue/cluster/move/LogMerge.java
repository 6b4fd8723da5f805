package io.mpreg.engine.queue.cluster.move;

import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.host.HostedQueue;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.state.GroupCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The retained messages that a closed part of a stream gives to the stream's home in a merge.
 *
 * <p>A hand-over that broke off near its end leaves one log on two nodes. Two logs of one id with
 * the same message at an offset agree on all earlier offsets, so a binary search finds the first
 * message that the home lacks. Where the logs no longer overlap, all messages go: a duplicate is
 * better than a loss.
 *
 * <p><b>Threads.</b> Used by one worker at a time.
 */
final class LogMerge {
    private final OwnerContext context;
    private final HostedQueue source;
    private final StreamStore log;
    private final MoveCarrier carrier;
    private final List<GroupCursor> cursors;

    /** The time before which messages are deleted instead of moved. */
    private final long since;

    /** The offset of the next message to read. */
    private long next;

    LogMerge(
            OwnerContext context,
            HostedQueue source,
            StreamStore log,
            MoveCarrier carrier,
            long since,
            List<byte[]> cursors) {
        this.cursors =
                cursors.stream()
                        .map(state -> GroupCursor.read(state).cursor())
                        .filter(cursor -> cursor.standing() == GroupCursor.Standing.CLAIMED)
                        .toList();
        this.context = context;
        this.source = source;
        this.log = log;
        this.carrier = carrier;
        this.since = since;
    }

    /** Finds the first message to merge. Those that the retention no longer keeps stay out. */
    CompletableFuture<Void> begin() {
        long first = log.first();
        long kept = log.firstToKeep(context.shared().millis(), source.queue().settings());
        next = Math.max(kept, log.offsetAt(since));
        return probe(first)
                .thenComposeAsync(
                        home ->
                                skipShared(
                                        Math.max(first, home.first()),
                                        Math.min(log.next(), home.next())),
                        context.workers());
    }

    boolean hasMore() {
        return next < log.next();
    }

    /** Reads the next messages, each with the names of the groups that have settled it. */
    List<TransferBatch.Moved> read(int maxMessages, int maxBytes) {
        List<TransferBatch.Moved> messages = new ArrayList<>();
        long groups = source.queue().receivers();
        next =
                log.read(
                        next,
                        maxMessages,
                        maxBytes,
                        (offset, head, content) -> {
                            if (head.sentAt() >= since) {
                                StoredMessage one = new StoredMessage(to(groups, head), content);
                                messages.add(new TransferBatch.Moved(one, settledBy(offset)));
                            }
                        });
        return messages;
    }

    private StoredCopies settledBy(long offset) {
        StoredCopies copies = StoredCopies.FRESH;
        for (GroupCursor cursor : cursors) {
            if (cursor.lowest(offset) != offset) {
                copies = copies.acknowledged(new ConsumerName(cursor.group().orElseThrow(), ""));
            }
        }
        return copies;
    }

    /** Removes the messages that were read, once the home has them. */
    CompletableFuture<Long> release() {
        WriteResult trimmed = new WriteResult();
        log.trim(next, trimmed);
        source.queue().shared().store.drive();
        return trimmed;
    }

    private static StoredHead to(long groups, StoredHead head) {
        return new StoredHead(head.queue(), head.id(), head.sentAt(), head.terms(), groups);
    }

    private CompletableFuture<Void> skipShared(long low, long high) {
        return low >= high ? CompletableFuture.completedFuture(null) : compare(low, high, high - 1);
    }

    /*
     * Binary search for the end of the prefix that this log shares with the log that it is merged
     * into. The first probe is at the last offset, because usually one log is a prefix of the other
     * and one probe is enough.
     */
    private CompletableFuture<Void> compare(long low, long high, long offset) {
        return probe(offset)
                .thenComposeAsync(
                        home -> {
                            boolean shared =
                                    !home.identity().isEmpty()
                                            && home.identity()
                                                    .equals(LogProbe.identity(log, offset));
                            if (shared) {
                                next = Math.max(next, offset + 1);
                            }
                            long from = shared ? offset + 1 : Math.max(low, home.first());
                            long to = shared ? high : offset;
                            return from >= to
                                    ? CompletableFuture.<Void>completedFuture(null)
                                    : compare(from, to, (from + to) >>> 1);
                        },
                        context.workers());
    }

    private CompletableFuture<LogProbe.Answer> probe(long offset) {
        return carrier.ask(
                LogProbes.PROBE, new LogProbe(source.queue().name(), source.id(), offset));
    }
}
