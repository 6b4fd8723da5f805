package io.mpreg.adapters;

import io.mpreg.client.Receiver;
import java.util.Locale;
import java.util.stream.Stream;

/** The kinds of application code in the table, and the way in which the test makes each run. */
enum Row {
    CONSUMER(Receiver.Kind.CONSUMER, Way.QUEUE, 4, "cdi", "ejb"),
    SENDER(Receiver.Kind.CONSUMER, Way.QUEUE, 1, "cdi", "ejb"),
    LOCKED(Receiver.Kind.FUNCTION, Way.CALL, 1, "cdi", "ejb"),
    PROVIDER(Receiver.Kind.FUNCTION, Way.CALL, 1, "cdi", "ejb"),
    RETRYING(Receiver.Kind.CONSUMER, Way.QUEUE, 1, "cdi", "ejb"),
    CROWD(Receiver.Kind.CONSUMER, Way.QUEUE, 50, "cdi"),
    LISTENER(Receiver.Kind.LISTENER, Way.QUEUE, 1, "cdi"),
    SUBSCRIBER(Receiver.Kind.SUBSCRIBER, Way.TOPIC, 1, "cdi", "ejb"),
    PERSISTENT(Receiver.Kind.SUBSCRIBER, Way.TOPIC, 1, "cdi", "ejb"),
    OBSERVER(Receiver.Kind.OBSERVER, Way.TOPIC, 1, "cdi", "ejb"),
    FUNCTION(Receiver.Kind.FUNCTION, Way.CALL, 12, "cdi", "ejb"),
    SCHEDULE(Receiver.Kind.SCHEDULE, Way.SCHEDULE, 1, "cdi", "ejb"),
    LEADER(Receiver.Kind.LEADER, Way.CALL, 1, "cdi"),
    CACHED(Receiver.Kind.FUNCTION, Way.CALL, 2, "cdi", "ejb"),
    INCOMING(Receiver.Kind.INCOMING_CHANNEL, Way.QUEUE, 1, "cdi"),
    OUTGOING(Receiver.Kind.OUTGOING_CHANNEL, Way.CALL, 1, "cdi"),
    DRIVEN(Receiver.Kind.MESSAGE_DRIVEN_BEAN, Way.QUEUE, 4, "ejb");

    enum Way {
        QUEUE,
        TOPIC,
        CALL,
        SCHEDULE
    }

    final Receiver.Kind kind;
    final Way way;

    /** The calls that must run at once. */
    final int concurrency;

    private final String hosts;

    Row(Receiver.Kind kind, Way way, int concurrency, String... hosts) {
        this.kind = kind;
        this.way = way;
        this.concurrency = concurrency;
        this.hosts = String.join(" ", hosts);
    }

    /** Returns the names of its methods in an archive, which are also their addresses. */
    Stream<String> names(String archive) {
        return Stream.of(hosts.split(" ", -1))
                .map(host -> archive + "." + host + "." + name().toLowerCase(Locale.ROOT));
    }

    /** Returns the class and method behind a name. */
    String method(String name) {
        String[] parts = name.split("\\.", -1);
        return switch (this) {
            case CROWD -> "Crowds.withoutTransaction";
            case LISTENER -> "Setup.run";
            case LEADER -> "Leader.elected";
            case CACHED -> "Callers." + parts[1];
            case INCOMING, OUTGOING -> "Channels." + parts[2];
            case DRIVEN -> "Driven.onMessage";
            default -> (parts[1].equals("cdi") ? "Cdi" : "Ejb") + "Receivers." + parts[2];
        };
    }

    /** Returns whether a call that has failed is repeated. */
    boolean isRepeated() {
        return way == Way.QUEUE || way == Way.SCHEDULE || this == LEADER;
    }

    /** Returns the calls for one message that the test lets fail while the database is away. */
    int callsWithoutDatabase() {
        return switch (this) {
            // The inbox keeps their calls from beginning.
            case CONSUMER, SENDER, RETRYING, SCHEDULE -> 0;
            // More than the two attempts that the queues give.
            case INCOMING, DRIVEN, PERSISTENT -> 3;
            default -> 1;
        };
    }
}
