package io.mpreg.client.connection;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** Exponential backoff up to a maximum, each delay shortened at random. Not thread-safe. */
public final class Backoff {

    private final Duration first;
    private final Duration longest;
    private Duration next;

    public Backoff(Duration first, Duration longest) {
        this.first = first;
        this.longest = longest;
        this.next = first;
    }

    public Duration next() {
        long full = next.toMillis();
        next = Duration.ofMillis(Math.min(longest.toMillis(), full * 2));
        return Duration.ofMillis(full - ThreadLocalRandom.current().nextLong(full / 2 + 1));
    }

    public void reset() {
        next = first;
    }
}
