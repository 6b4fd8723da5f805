package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.Guarantee;
import io.mpreg.engine.cluster.MemberOutbox;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.OutboxFrame;
import io.mpreg.engine.cluster.spi.OutboxPolicy;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.engine.pubsub.cluster.protocol.Assignment;
import io.mpreg.engine.pubsub.cluster.protocol.TopicBatchWriter;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The ordered stream of records to one node. Records are gathered into batches, and at most a
 * window of them is on its way or unhandled. Beyond the window they wait here: first publishers are
 * slowed, then refused.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. One thread at a time sends, outside the
 * lock.
 */
final class TopicLink {
    /** The waiting bytes at which publications are refused. */
    static final long MAX_BYTES = 32 << 20;

    private static final int BATCH_BYTES = 60 << 10;

    /**
     * The cost of a message beyond its bytes, so that a window of small messages fits a
     * subscriber's buffer.
     */
    private static final int MESSAGE_COST = 512;

    private static final long WINDOW = 2 << 20;
    private static final long CREDIT_STEP = WINDOW / 4;

    /** The waiting cost at which publishers are slowed. */
    private static final long CONGESTED = WINDOW / 2;

    /** A flush this soon after the last one goes to a worker, so that more records can join it. */
    private static final long BUSY_NANOS = 50_000;

    /**
     * The number of messages from which a batch is worth its own write, however busy the link is.
     */
    private static final int FEW_MESSAGES = 32;

    /** The longest pause of a publisher, and the time after which a shut window is probed. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private static final Duration DRAIN_TIME = Duration.ofSeconds(3);

    private final class Batch implements OutboxFrame {
        final FrameType type;
        final byte[] bytes;
        final int messages;

        Batch(FrameType type, byte[] bytes, int messages) {
            this.type = type;
            this.bytes = bytes;
            this.messages = messages;
        }

        long cost() {
            return bytes.length + (long) MESSAGE_COST * messages;
        }

        @Override
        public int bytes() {
            return bytes.length;
        }

        @Override
        public SendResult send(Member member) {
            return peers.cluster.send(member, Lane.MESSAGES, type, bytes);
        }

        @Override
        public void left(boolean sent) {
            (sent ? peers.sent : peers.lost).add(messages);
            if (!sent) {
                peers.lose(to);
            }
        }
    }

    private final TopicPeers peers;
    private final Member to;

    /** The batches within the window that wait for the lane. */
    private final MemberOutbox outbox;

    private final Runnable flush = this::flush;
    private final Runnable flushSoon = this::flushSoon;
    private volatile long flushedNanos;

    // The finished batches that wait; written under the lock.
    private volatile long waitingBytes;
    private volatile long waitingCost;

    // Guarded by this. Positions are sums of costs.
    private final TopicBatchWriter writer = new TopicBatchWriter();
    private final ArrayDeque<Batch> waiting = new ArrayDeque<>();
    private int messages;
    private boolean stored;
    private boolean flushing;
    private long position;
    private long requested;
    private long credited;
    private boolean probing;

    /** Whether a pause passed without credit; publishers then stop waiting for this node. */
    private boolean stalled;

    private @Nullable CompletableFuture<Void> relief;
    private @Nullable CompletableFuture<Void> drained;

    TopicLink(TopicPeers peers, Member to) {
        this.peers = peers;
        this.to = to;
        this.outbox = peers.cluster.outbox(to, Lane.MESSAGES, OutboxPolicy.keepAll(peers.account));
        this.flushedNanos = peers.clock.nanos() - BUSY_NANOS;
    }

    /** Returns whether further messages must be refused. */
    boolean isFull() {
        return waitingCost > CONGESTED
                && (waitingBytes > MAX_BYTES || peers.account.used() > peers.maxBytes);
    }

    void send(UnifiedMessage message, long sequence, Assignment assignment) {
        boolean start;
        synchronized (this) {
            writer.message(message, sequence, assignment);
            messages++;
            stored |= assignment.ticket() != 0 && message.guarantee() != Guarantee.FIRE_AND_FORGET;
            start = written();
        }
        if (start) {
            peers.shared.sequencer.defer(assignment.ticket() == 0 ? flushSoon : flush);
        }
    }

    /** Sends a record other than a message. */
    void send(Consumer<TopicBatchWriter> record) {
        boolean start;
        synchronized (this) {
            record.accept(writer);
            start = written();
        }
        if (start) {
            peers.shared.sequencer.defer(flush);
        }
    }

    /* Returns whether the caller must flush. */
    private boolean written() {
        if (writer.size() >= BATCH_BYTES || (long) messages * MESSAGE_COST >= CREDIT_STEP) {
            finishBatch();
        }
        return claimFlush();
    }

    private boolean claimFlush() {
        boolean claimed = !flushing && isOpen();
        flushing |= claimed;
        return claimed;
    }

    private boolean isOpen() {
        return position - credited < WINDOW;
    }

    private void finishBatch() {
        Batch batch =
                new Batch(
                        stored ? FrameType.TOPIC_STORED_BATCH : FrameType.TOPIC_BATCH,
                        writer.finish(),
                        messages);
        messages = 0;
        stored = false;
        waiting.add(batch);
        book(batch, 1);
    }

    private synchronized void book(Batch batch, int sign) {
        waitingBytes += (long) sign * batch.bytes.length;
        waitingCost += sign * batch.cost();
        if (sign > 0) {
            peers.account.add(batch.bytes.length);
        } else {
            peers.account.release(batch.bytes.length);
        }
    }

    private void flushSoon() {
        if (peers.clock.nanos() - flushedNanos < BUSY_NANOS && hasFewMessages()) {
            peers.workers.execute(flush);
        } else {
            flush();
        }
    }

    private synchronized boolean hasFewMessages() {
        return messages < FEW_MESSAGES && waiting.isEmpty();
    }

    private void flush() {
        Batch batch = next();
        for (long budget = WINDOW; batch != null; batch = next()) {
            outbox.send(batch);
            budget -= Math.max(batch.cost(), BATCH_BYTES);
            if (budget <= 0) {
                // This thread has other work, and publishers could keep it here for good.
                peers.workers.execute(flush);
                break;
            }
        }
        flushedNanos = peers.clock.nanos();
        wake();
    }

    /* Takes the next batch within the window, or ends the flush. */
    private synchronized @Nullable Batch next() {
        if (isOpen() && waiting.isEmpty() && writer.size() > 0) {
            finishBatch();
        }
        Batch batch = isOpen() ? waiting.poll() : null;
        if (batch == null) {
            flushing = false;
            probeLater();
            return null;
        }
        book(batch, -1);
        position += batch.cost();
        boolean asks = position - requested >= CREDIT_STEP;
        requested = asks ? position : requested;
        TopicBatchWriter.stamp(batch.bytes, peers.clock.millis(), asks ? position : 0);
        return batch;
    }

    /* Credit can be lost with a connection, so a window that stays shut asks again. */
    private synchronized void probeLater() {
        if (!probing && !isOpen()) {
            probing = true;
            long before = credited;
            peers.workers.after(PATIENCE, () -> probe(before));
        }
    }

    private void probe(long before) {
        long asked;
        synchronized (this) {
            probing = false;
            asked = credited == before ? position : 0;
            probeLater();
        }
        if (asked != 0) {
            peers.cluster.sendBestEffort(
                    to,
                    Lane.MESSAGES,
                    FrameType.TOPIC_BATCH,
                    TopicBatchWriter.stamp(
                            new TopicBatchWriter().finish(), peers.clock.millis(), asked));
        }
    }

    /** Opens the window up to a position that the node has handled. */
    void credit(long handled) {
        boolean start;
        synchronized (this) {
            credited = Math.max(credited, Math.min(handled, position));
            stalled = false;
            start = claimFlush();
        }
        if (start) {
            flush();
        }
    }

    /** Returns the future that a publisher should wait for; null if it may go on. */
    @Nullable CompletableFuture<Void> pause() {
        return waitingCost > CONGESTED ? relief() : null;
    }

    private synchronized @Nullable CompletableFuture<Void> relief() {
        if (relief == null && !stalled && waitingCost > CONGESTED) {
            long before = credited;
            CompletableFuture<Void> made = new CompletableFuture<>();
            Timers.Timer timeout =
                    peers.shared.platform.timers().schedule(PATIENCE, () -> endPause(made, before));
            made.whenComplete((done, failure) -> timeout.cancel());
            relief = made;
        }
        return relief;
    }

    @SuppressWarnings("ReferenceEquality") // the same instance
    private void endPause(CompletableFuture<Void> pause, long before) {
        synchronized (this) {
            if (relief == pause) {
                relief = null;
                stalled = credited == before;
            }
        }
        pause.complete(null);
    }

    private void wake() {
        CompletableFuture<Void> relieved = null;
        CompletableFuture<Void> empty;
        synchronized (this) {
            if (waitingCost <= CONGESTED / 2) {
                relieved = relief;
                relief = null;
            }
            empty = !flushing && waiting.isEmpty() && writer.size() == 0 ? drained : null;
        }
        if (relieved != null) {
            relieved.complete(null);
        }
        if (empty != null && !empty.isDone()) {
            outbox.whenSent(() -> empty.complete(null));
        }
    }

    /** Returns a future that completes when no record waits, or after a few seconds. */
    CompletableFuture<Void> drain() {
        CompletableFuture<Void> empty = new CompletableFuture<>();
        synchronized (this) {
            // Two nodes that stop together each drain this link.
            if (drained != null && !drained.isDone()) {
                return drained.copy();
            }
            drained = empty;
        }
        Timers.Timer timeout =
                peers.shared.platform.timers().schedule(DRAIN_TIME, () -> empty.complete(null));
        wake();
        return empty.whenComplete((done, failure) -> timeout.cancel());
    }

    /** Counts the waiting messages as lost, and opens the window. */
    void reset() {
        synchronized (this) {
            finishBatch();
            for (Batch batch : waiting) {
                book(batch, -1);
                peers.lost.add(batch.messages);
            }
            waiting.clear();
            credited = position;
            stalled = false;
        }
        wake();
    }
}
