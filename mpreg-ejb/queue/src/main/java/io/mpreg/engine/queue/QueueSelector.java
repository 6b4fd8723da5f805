package io.mpreg.engine.queue;

import io.mpreg.api.queue.SendStrategy;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.topic.TopicName;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Chooses among the queues that are bound to a topic.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class QueueSelector {

    private static final int MAX_TOPICS = 4_096;

    /** The queue that last got a topic stays preferred until it is busier by this factor. */
    private static final double AFFINITY = 1.1;

    private final QueuePlacement placement;
    private final RandomGenerator random;
    private final Map<TopicName, Last> lasts = RecentMap.lastUsed(MAX_TOPICS);

    QueueSelector(QueuePlacement placement) {
        this.placement = placement;
        this.random = placement.served().shared().random;
    }

    /**
     * Returns the queues that get the message.
     *
     * @param bound at least one, with the highest priority first
     */
    List<CandidateQueue> of(List<CandidateQueue> bound, SendStrategy strategy, TopicName topic) {
        List<CandidateQueue> candidates =
                strategy == SendStrategy.FANOUT_ALL ? bound : available(bound);
        return switch (strategy) {
            case FANOUT_ALL -> candidates;
            case ROUND_ROBIN -> List.of(next(candidates, topic));
            case PRIORITY_WEIGHTED -> List.of(weighted(highest(candidates)));
            case LOAD_BALANCED -> List.of(leastBusy(candidates, topic));
            case RANDOM_SELECTION -> List.of(weighted(candidates));
        };
    }

    /** Leaves out the queues that have no owner now, unless none has one. */
    private List<CandidateQueue> available(List<CandidateQueue> all) {
        for (int i = 0; i < all.size(); i++) {
            if (!placement.hasOwner(all.get(i).name())) {
                List<CandidateQueue> served =
                        all.stream().filter(one -> placement.hasOwner(one.name())).toList();
                return served.isEmpty() ? all : served;
            }
        }
        return all;
    }

    private CandidateQueue next(List<CandidateQueue> candidates, TopicName topic) {
        synchronized (lasts) {
            Last last = lasts.computeIfAbsent(topic, t -> new Last());
            return candidates.get((int) (last.turn++ % candidates.size()));
        }
    }

    private static List<CandidateQueue> highest(List<CandidateQueue> candidates) {
        int priority = candidates.get(0).priority();
        return candidates.stream().filter(c -> c.priority() == priority).toList();
    }

    private CandidateQueue weighted(List<CandidateQueue> candidates) {
        long total = candidates.stream().mapToLong(CandidateQueue::weight).sum();
        long ticket = random.nextLong(total);
        for (CandidateQueue candidate : candidates) {
            ticket -= candidate.weight();
            if (ticket < 0) {
                return candidate;
            }
        }
        throw new IllegalStateException("weights changed while one was drawn");
    }

    /*
     * Picks the queue that should drain first, by its load and its acknowledgement rate. The queue
     * that got the topic's last message keeps the topic until it is busier by the factor AFFINITY.
     */
    private CandidateQueue leastBusy(List<CandidateQueue> candidates, TopicName topic) {
        synchronized (lasts) {
            Last last = lasts.computeIfAbsent(topic, t -> new Last());
            CandidateQueue best = candidates.get(0);
            double least = Double.MAX_VALUE;
            for (CandidateQueue candidate : candidates) {
                double busy = placement.drainTime(candidate.name());
                busy /= candidate.name().equals(last.queue) ? AFFINITY : 1;
                if (busy < least) {
                    least = busy;
                    best = candidate;
                }
            }
            last.queue = best.name();
            return best;
        }
    }

    /** The last choice for a topic. */
    private static final class Last {
        private long turn;
        private String queue = "";
    }
}
