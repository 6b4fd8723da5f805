package io.mpreg.engine.cache.cluster;

import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.RegionFingerprints;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.RegionTopics;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Runs one round of a consistency check: asks all peers about a region and compares the replies.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ConsistencyChecker {

    private final PeerOutbox outbox;
    private final Timers timers;
    private final Duration timeout;
    private final AtomicLong rounds = new AtomicLong();
    private final Map<Long, Open> open = new ConcurrentHashMap<>();

    ConsistencyChecker(PeerOutbox outbox, Timers timers, Duration timeout) {
        this.outbox = outbox;
        this.timers = timers;
        this.timeout = timeout;
    }

    private record Open(RegionComparison comparison, CompletableFuture<ConsistencyReport> result) {}

    /**
     * Sends the check to all peers.
     *
     * @param region the region, if this node has it
     * @param repair whether peers that differ should fetch missing writes from this node
     */
    CompletionStage<ConsistencyReport> check(String name, @Nullable Region region, boolean repair) {
        boolean alone = region != null && region.spec().mode() == RegionSpec.Mode.LOCAL;
        Set<String> others = alone ? Set.of() : Set.copyOf(outbox.others());
        long round = rounds.incrementAndGet();
        RegionFingerprints fingerprints =
                region == null
                        ? RegionFingerprints.NOTHING
                        : RegionCoordinator.of(region).fingerprints();
        PeerMessage.Check question = new PeerMessage.Check(name, round, fingerprints, repair);
        Open check = new Open(new RegionComparison(region, others), new CompletableFuture<>());
        check.comparison().state(outbox.self(), CheckReplies.answer(region, question));
        open.put(round, check);
        if (others.isEmpty()) {
            end(round);
            return check.result();
        }
        outbox.broadcast(question);
        outbox.publishLocally(RegionTopics.coordination("consistency", name), question);
        Timers.Timer timer = timers.schedule(timeout, () -> end(round));
        check.result().whenComplete((report, failure) -> timer.cancel());
        return check.result();
    }

    void received(String from, PeerMessage.Checked answer) {
        Open check = open.get(answer.round());
        if (check != null && check.comparison().answered(from, answer)) {
            end(answer.round());
        }
    }

    private void end(long round) {
        Open check = open.remove(round);
        if (check != null) {
            check.result().complete(check.comparison().report());
        }
    }
}
