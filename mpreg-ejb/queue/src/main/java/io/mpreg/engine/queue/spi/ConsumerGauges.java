package io.mpreg.engine.queue.spi;

/** The figures of a consumer. The rate is that of the last ten seconds. */
public record ConsumerGauges(
        String group,
        int unacknowledged,
        int prefetch,
        long acknowledged,
        double acknowledgedPerSecond) {}
