package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.pubsub.deliver.StorageReport;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The state of pub/sub for one other node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class TopicPeer {
    /** The time that a node has to store a guaranteed message. */
    private static final Duration STORE_TIME = Duration.ofSeconds(15);

    /** The time that a publisher waits for a node that stores nothing. */
    private static final Duration HANDOVER_TIME = Duration.ofSeconds(2);

    private static final int BATCHES_PER_TURN = 16;

    /** An awaited report, and whether the publication fails without it. */
    private record Expected(CompletableFuture<StorageReport> report, boolean required) {}

    final Member member;
    final TopicLink link;

    /** Handles the node's batches in order; the sender's window bounds them. */
    final SerialLoop inbound;

    /**
     * The subscriptions that get this node's messages by replay until its seam comes, by replay id.
     */
    final Map<Long, SubscriptionTerms> replaying = new ConcurrentHashMap<>();

    private final TopicPeers peers;
    private final Map<Long, Expected> expected = new ConcurrentHashMap<>();
    private final AtomicLong clockOffset = new AtomicLong();

    /** Whether a report was overdue, and none has come since. */
    private volatile boolean silent;

    TopicPeer(TopicPeers peers, Member member) {
        this.peers = peers;
        this.member = member;
        this.link = new TopicLink(peers, member);
        this.inbound = peers.workers.loop(BATCHES_PER_TURN);
    }

    /**
     * Returns the report on a message, which always comes.
     *
     * @param required whether the node stores the message, so that its silence is a failure
     * @param blocking whether the node may wait for a subscriber first
     */
    CompletableFuture<StorageReport> expect(long ticket, boolean required, boolean blocking) {
        if (silent && !required) {
            return CompletableFuture.completedFuture(StorageReport.NOTHING);
        }
        CompletableFuture<StorageReport> report = new CompletableFuture<>();
        expected.put(ticket, new Expected(report, required));
        Duration time =
                (required ? STORE_TIME : HANDOVER_TIME)
                        .plus(blocking ? peers.shared.settings.blockTime() : Duration.ZERO);
        Timers.Timer timeout =
                peers.shared
                        .platform
                        .timers()
                        .schedule(
                                time,
                                () -> {
                                    silent = true;
                                    giveUp(
                                            ticket,
                                            "it did not answer within " + time.toSeconds() + " s");
                                });
        return report.whenComplete((done, failure) -> timeout.cancel());
    }

    void reported(long ticket, StorageReport report) {
        silent = false;
        Expected one = expected.remove(ticket);
        if (one != null) {
            // A node that stores nothing has only live subscribers, which may miss a message.
            // A failure would make the publisher repeat it for all who have it.
            boolean missed =
                    !one.required
                            && report.outcomes().stream()
                                    .anyMatch(outcome -> outcome.failure() != null);
            if (missed) {
                peers.lost.increment();
            }
            one.report.complete(missed ? StorageReport.NOTHING : report);
        }
    }

    private void giveUp(long ticket, String reason) {
        Expected one = expected.remove(ticket);
        if (one != null) {
            peers.unanswered.increment();
            one.report.complete(
                    one.required
                            ? StorageReport.failed(
                                    member.node(),
                                    MpregException.of(
                                            ErrorCode.UNAVAILABLE,
                                            reason
                                                    + ", so its queues and durable names may lack the message",
                                            Map.of("node", member.node())))
                            : StorageReport.NOTHING);
        }
    }

    /**
     * Returns the milliseconds by which this node's clock is ahead of the other's. The estimate
     * moves only as far as a round trip proves it wrong, so it stays 0 for clocks in step.
     */
    long clockOffset(long asked, long answered, long otherClock) {
        return clockOffset.updateAndGet(
                known -> Math.max(asked - otherClock, Math.min(answered - otherClock, known)));
    }

    /**
     * Returns a future that completes when the batches that have arrived are handled, or after a
     * timeout.
     */
    CompletableFuture<Void> handled() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        peers.shared.platform.timers().schedule(HANDOVER_TIME, () -> done.complete(null));
        inbound.executeHere(() -> done.complete(null));
        return done;
    }

    /** Gives up the waiting messages, reports and seams. */
    void reset(String reason) {
        link.reset();
        replaying.clear();
        expected.keySet().forEach(ticket -> giveUp(ticket, reason));
    }
}
