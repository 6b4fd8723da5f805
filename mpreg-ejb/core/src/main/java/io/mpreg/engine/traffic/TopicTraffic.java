package io.mpreg.engine.traffic;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The rates of the busiest topics among a node's own publications, over the current interval and
 * the one before. Times are epoch milliseconds, which each publication has already.
 *
 * <p><b>Threads.</b> Guarded by the node's sequencer lock.
 */
public final class TopicTraffic {
    private static final long INTERVAL = ClientTraffic.INTERVAL.toMillis();

    /**
     * The error of a summary from which on its interval is sampled; it takes at least 25,000
     * publications.
     */
    private static final int SAMPLED_FROM_ERROR = 100;

    private static final int SAMPLE = 16;

    /**
     * A topic's share of the rates in one interval.
     *
     * @param publisher the client with most of its messages, if one has a majority; else any one
     */
    public record Share(
            String topic,
            double messagesPerSecond,
            double bytesPerSecond,
            TrafficSource publisher) {}

    /**
     * The shares of both intervals; those of one topic add up to its rate.
     *
     * @param errorPerSecond the most by which the rate of any topic is too low
     */
    public record Reading(List<Share> shares, double errorPerSecond) {}

    private final SplittableRandom random = new SplittableRandom(0);
    private TopicSummary previous = new TopicSummary();
    private TopicSummary current = new TopicSummary();
    private long begun;

    /** The publications before the next sample. */
    private int skips;

    public TopicTraffic(long now) {
        this.begun = now;
    }

    /**
     * Counts a publication. A flood of distinct topics is sampled, because each one replaces an
     * entry.
     */
    public void add(String topic, int bytes, TrafficSource publisher, long now) {
        advance(now);
        if (current.error() < SAMPLED_FROM_ERROR) {
            current.add(topic, 1, bytes, publisher);
        } else if (--skips < 0) {
            skips = random.nextInt(2 * SAMPLE - 1);
            current.add(topic, SAMPLE, bytes, publisher);
        }
    }

    /* A message may be a little older than its interval; a clock that was set back begins anew. */
    private void advance(long now) {
        long age = now - begun;
        if (age >= INTERVAL || age < -INTERVAL) {
            turn(age >= INTERVAL && age < 2 * INTERVAL, now);
        }
    }

    private void turn(boolean adjacent, long now) {
        TopicSummary ended = current;
        current = previous;
        previous = ended;
        current.clear();
        if (!adjacent) {
            previous.clear();
        }
        begun = adjacent ? begun + INTERVAL : now;
    }

    /** Returns the present rates. */
    public Reading read(long now) {
        advance(now);
        double seconds = (INTERVAL + Math.max(0, now - begun)) / 1e3;
        List<Share> shares = new ArrayList<>();
        for (TopicSummary summary : List.of(previous, current)) {
            for (TopicSummary.Entry entry : summary.entries()) {
                shares.add(
                        new Share(
                                entry.topic,
                                entry.messages / seconds,
                                entry.bytes / seconds,
                                entry.publisher));
            }
        }
        return new Reading(shares, (previous.error() + current.error()) / seconds);
    }
}
