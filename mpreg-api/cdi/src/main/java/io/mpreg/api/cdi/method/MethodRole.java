package io.mpreg.api.cdi.method;

import io.mpreg.client.Receiver;

/** The kinds of annotated methods, in the order of the start line. */
enum MethodRole {
    SUBSCRIBER("subscriber", Receiver.Kind.SUBSCRIBER),
    OBSERVER("observer", Receiver.Kind.OBSERVER),
    FUNCTION("function", Receiver.Kind.FUNCTION),
    CONSUMER("consumer", Receiver.Kind.CONSUMER),
    STREAM_CONSUMER("stream consumer", Receiver.Kind.CONSUMER),
    GROUPED_SUBSCRIBER("grouped subscriber", Receiver.Kind.SUBSCRIBER),
    SHARED_SUBSCRIBER("shared subscriber", Receiver.Kind.SUBSCRIBER),
    SCHEDULE("schedule", Receiver.Kind.SCHEDULE),
    LEADER("leader", Receiver.Kind.LEADER);

    private final String noun;
    private final Receiver.Kind kind;

    MethodRole(String noun, Receiver.Kind kind) {
        this.noun = noun;
        this.kind = kind;
    }

    Receiver.Kind kind() {
        return kind;
    }

    String noun() {
        return noun;
    }

    /** Returns whether one message calls the method in each instance of its application. */
    boolean runsOnEveryNode() {
        return this == SUBSCRIBER || this == OBSERVER;
    }
}
