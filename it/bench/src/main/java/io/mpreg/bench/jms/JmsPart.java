package io.mpreg.bench.jms;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** A way from senders to message-driven beans. Its label is also the name of its destination. */
enum JmsPart {
    /** Persistent messages to a bean with a container-managed transaction. */
    QUEUE(2),
    /** The same, with a row of an XA data source in the bean's transaction. */
    XA(1.5),
    /** Non-persistent messages to non-durable subscribers without transactions. */
    TOPIC(3),
    /** Persistent messages to durable subscribers with container-managed transactions. */
    DURABLE(3);

    private static final int SUBSCRIBERS = 4;

    private final double target;

    JmsPart(double target) {
        this.target = target;
    }

    double target() {
        return target;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    String metric() {
        return label() + (isTopic() ? "_deliveries_per_s" : "_messages_per_s");
    }

    boolean isTopic() {
        return this == TOPIC || this == DURABLE;
    }

    /** Returns whether the messages are persistent, and the beans have transactions. */
    boolean isReliable() {
        return this != TOPIC;
    }

    /** Returns the names of the beans, each of which gets every message. */
    List<String> beans() {
        return IntStream.rangeClosed(1, isTopic() ? SUBSCRIBERS : 1)
                .mapToObj(index -> label() + index)
                .toList();
    }
}
