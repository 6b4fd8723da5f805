package io.mpreg.api.cdi.method;

/** The kinds of annotated methods, in the order of the start line. */
enum MethodRole {
    SUBSCRIBER("subscriber"),
    OBSERVER("observer"),
    FUNCTION("function"),
    CONSUMER("consumer"),
    STREAM_CONSUMER("stream consumer"),
    GROUPED_SUBSCRIBER("grouped subscriber"),
    SHARED_SUBSCRIBER("shared subscriber"),
    SCHEDULE("schedule"),
    LEADER("leader");

    private final String noun;

    MethodRole(String noun) {
        this.noun = noun;
    }

    String noun() {
        return noun;
    }

    /** Returns whether one message calls the method in each instance of its application. */
    boolean runsOnEveryNode() {
        return this == SUBSCRIBER || this == OBSERVER;
    }
}
