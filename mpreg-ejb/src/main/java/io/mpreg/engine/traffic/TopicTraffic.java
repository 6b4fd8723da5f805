package io.mpreg.engine.traffic;

import java.util.ArrayList;
import java.util.List;

/**
 * The rates of the busiest topics among a node's own publications, over the current interval and
 * the one before. Times are epoch milliseconds, which each publication has already.
 *
 * <p><b>Threads.</b> Guarded by the node's sequencer lock.
 */
public final class TopicTraffic {
    private static final long INTERVAL = ClientTraffic.INTERVAL.toMillis();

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

    private TopicSummary previous = new TopicSummary();
    private TopicSummary current = new TopicSummary();
    private long begun;

    public TopicTraffic(long now) {
        this.begun = now;
    }

    /** Counts a publication. */
    public void add(String topic, int bytes, TrafficSource publisher, long now) {
        advance(now);
        current.add(topic, bytes, publisher);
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
