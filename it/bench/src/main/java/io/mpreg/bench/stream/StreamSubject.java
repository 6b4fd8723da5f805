package io.mpreg.bench.stream;

import io.mpreg.bench.Await;
import io.mpreg.bench.queue.SendLoop;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;

/** One stream in a comparison, with its live traffic: a sender, and a group that keeps up. */
final class StreamSubject implements AutoCloseable {
    static final String MPREG = "mpreg";

    private final String name;
    private final Map<String, Object> facts;
    private final MeasuredStream stream;
    private final AutoCloseable liveGroup;
    private final SendLoop traffic;
    private final AtomicInteger groups = new AtomicInteger();

    /** The rates, in messages a second, of live traffic and of a replay at the same time. */
    record Together(double live, double replay) {}

    /**
     * Starts the live group.
     *
     * @param facts the settings that only this subject's results have
     */
    StreamSubject(String name, Map<String, Object> facts, MeasuredStream stream, int inFlight)
            throws Exception {
        this.name = name;
        this.facts = facts;
        this.stream = stream;
        AtomicLong arrived = new AtomicLong();
        liveGroup = stream.group("live", arrived::addAndGet);
        traffic = new SendLoop(stream, arrived, inFlight);
    }

    String name() {
        return name;
    }

    Map<String, Object> facts() {
        return facts;
    }

    SendLoop traffic() {
        return traffic;
    }

    /** Returns the rate at which a new group gets the oldest messages. */
    double replayByGroup(int messages) throws Exception {
        Replay replay = new Replay(messages);
        try (AutoCloseable reader = newGroup(replay)) {
            return replay.rate();
        }
    }

    /** Returns the rate at which a reader without a group gets the oldest messages. */
    double replayByPages(int messages) throws Exception {
        Replay replay = new Replay(messages);
        try (AutoCloseable reader = stream.pages(replay)) {
            return replay.rate();
        }
    }

    /** Sends for a time, while one new group after the other replays the oldest messages. */
    Together replayBesideTraffic(int messages, double seconds) throws Exception {
        AtomicLong replayed = new AtomicLong();
        ReaderThread.Work replays =
                wanted -> {
                    while (wanted.getAsBoolean()) {
                        Replay replay = new Replay(messages);
                        try (AutoCloseable reader = newGroup(replay.andThen(replayed::addAndGet))) {
                            replay.await(wanted);
                        }
                    }
                };
        try (ReaderThread reader = new ReaderThread(replays)) {
            Await.until(() -> "a replay of " + name, () -> replayed.get() > 0);
            long before = replayed.get();
            long begun = System.nanoTime();
            double live = traffic.run(seconds);
            return new Together(
                    live, (replayed.get() - before) / ((System.nanoTime() - begun) / 1e9));
        }
    }

    private AutoCloseable newGroup(IntConsumer arrived) throws Exception {
        return stream.group("replay" + groups.incrementAndGet(), arrived);
    }

    @Override
    public void close() throws Exception {
        try (stream) {
            liveGroup.close();
        }
    }
}
